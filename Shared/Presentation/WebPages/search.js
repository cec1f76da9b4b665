// Lets Back and Reload repeat a search. Browsers do not repeat a POST request without a warning, so the search is kept in
// the tab's history, and is posted again from there.
"use strict";

{
  const target = document.getElementById("search-target");
  const kept = history.state?.query;
  if (target.dataset.query !== undefined) {
    history.replaceState({ query: target.dataset.query }, "");
  } else if (kept !== undefined) {
    history.replaceState(null, "");
    target.append(Object.assign(document.createElement("input"), { type: "hidden", name: "query", value: kept }));
    target.submit();
  }
}
