// Refreshes the element #live while the page is open. Without this script, the whole page reloads instead.
"use strict";

const live = document.getElementById("live");
const TIMEOUT_MS = 3000;
const MAX_LOADS = 24;
// A hidden tab is refreshed for this long, so that the health page misses nothing while its viewer is in a terminal.
const HIDDEN_MS = live?.dataset.seconds ? 300_000 : 0;

async function follow() {
  let lastVisible = Date.now();
  for (;;) {
    await new Promise((resolve) => setTimeout(resolve, (live.dataset.seconds ?? 3) * 1000));
    if (!document.hidden) lastVisible = Date.now();
    else if (Date.now() - lastVisible >= HIDDEN_MS) {
      live.classList.add("stale");
      continue;
    }
    const timer = setTimeout(() => live.classList.add("stale"), TIMEOUT_MS);
    const now = await loadSameHistory();
    clearTimeout(timer);
    live.classList.toggle("stale", !now);
    if (now) replace(now);
  }
}

// Each replica of stats has its own history of health. Behind a load balancer, the request is repeated until it reaches
// the replica whose history is shown, or an older history. A younger history is accepted only if that replica is gone.
async function loadSameHistory() {
  let now = await load();
  for (let loads = 1; loads < MAX_LOADS && Number(now?.dataset.since) > Number(live.dataset.since); loads++) now = await load();
  if (now?.dataset.since) live.dataset.since = now.dataset.since;
  return now;
}

// Returns the current element, or null if the service does not respond or shows its login page.
async function load() {
  try {
    const response = await fetch(location.href, { cache: "no-store", signal: AbortSignal.timeout(10 * TIMEOUT_MS) });
    return response.ok ? new DOMParser().parseFromString(await response.text(), "text/html").getElementById("live") : null;
  } catch {
    return null;
  }
}

// Replaces only the parts that have changed, which keeps a selection in the others. The focus stays on the same link.
function replace(now) {
  const place = live.contains(document.activeElement) ? document.activeElement.getAttribute("href") : null;
  const [parts, oldParts] = [[...now.childNodes], [...live.childNodes]];
  if (parts.length !== oldParts.length) live.replaceChildren(...parts);
  else oldParts.forEach((old, index) => old.isEqualNode(parts[index]) || old.replaceWith(parts[index]));
  if (place && !live.contains(document.activeElement)) {
    [...live.querySelectorAll("a")].find((link) => link.getAttribute("href") === place)?.focus();
  }
}

if (live) follow();
