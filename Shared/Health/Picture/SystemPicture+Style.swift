extension SystemPicture {
    /// The picture's CSS. The surrounding page defines the colours `--paper`, `--ink`, `--line`, `--good` and `--bad`.
    package static let style: StaticString = """
        .picture, .incidents, .replicas { --faint: color-mix(in srgb, var(--ink) 72%, var(--paper)); --warn: #855400;
          --series: #2b6cb0; }
        @media (prefers-color-scheme: dark) { .picture, .incidents, .replicas { --warn: #f2c14e; --series: #7ab3f0; } }
        .picture { margin: 1rem 0; font-size: .85rem; line-height: 1.3; overflow-wrap: break-word; }
        .picture small, .picture figcaption, .incidents time { color: var(--faint); font-size: .8rem; }
        .picture figcaption { margin-top: .6rem; }
        .picture h3 { margin: 0; font-size: 1rem; }
        .picture ol, .picture ul, .incidents { margin: 0; padding: 0; list-style: none; }
        .steps { display: grid; gap: 1.5rem 1.75rem; }
        .steps > .card { position: relative; min-width: 0; margin: 0; padding: .5rem .65rem; background: var(--paper);
          border: 1px solid color-mix(in srgb, var(--ink) 30%, var(--paper)); border-radius: 8px; }
        .steps > .broken { outline: 3px solid var(--bad); background: color-mix(in srgb, var(--bad) 8%, var(--paper)); }
        .steps > .degraded { outline: 3px dashed var(--warn); }
        .steps > .idle, .steps > .retries { border-style: dashed; }
        .steps .heading, .steps .servers li { display: flex; gap: .1rem .5rem; justify-content: space-between;
          align-items: baseline; }
        .steps .heading { flex-wrap: wrap; }
        .steps .servers li { padding: .2rem 0; border-top: 1px solid var(--line); }
        .steps .servers ul { margin-top: .3rem; }
        .state { padding: 0 .4rem; border-radius: 1rem; font-size: .8rem; font-weight: 650; white-space: nowrap; }
        .state.working { color: var(--good); } .state.idle { color: var(--faint); }
        .state.degraded { color: var(--paper); background: var(--warn); }
        .state.broken { color: var(--paper); background: var(--bad); }
        .steps .measure { display: flex; flex-wrap: wrap; gap: 0 .5rem; align-items: baseline; margin-top: .2rem; }
        .steps .measure span { flex: 1; } .steps .measure b { font-variant-numeric: tabular-nums; font-size: .95rem; }
        .steps svg { display: block; width: 100%; height: 1.15rem; border-bottom: 1px solid var(--line); }
        .steps .line { fill: none; stroke: var(--series); stroke-width: 1.5; vector-effect: non-scaling-stroke; }
        .steps .fill { fill: var(--series); fill-opacity: .15; }
        .steps .fault-period { fill: var(--bad); fill-opacity: .22; }
        .steps > ::after { position: absolute; color: var(--faint); font-size: 1.3rem; line-height: 1.5rem; }
        .steps > :is(.requests, .pricing, .confirmation, .candies, .retries)::after { content: "↓" / ""; top: 100%;
          left: calc(50% - .875rem); width: 1.75rem; text-align: center; }
        @media (min-width: 60rem) {
          .steps { grid-template-columns: repeat(4, 1fr); grid-template-areas: "requests pricing confirmation mails"
            "retries letters candies statistics" "changes assistant servers servers"; }
          .steps > .retries { grid-area: retries; } .steps > .dead_letters { grid-area: letters; }
          .steps > .servers { grid-area: servers; }
          .steps > :is(.requests, .pricing, .confirmation, .candies, .retries)::after { content: "→" / "";
            top: calc(50% - .75rem); left: 100%; }
          .steps > .candies::before { content: "↓" / ""; position: absolute; bottom: 100%; left: calc(50% - .4rem);
            color: var(--faint); font-size: 1.3rem; line-height: 1.5rem; }
        }
        .incidents li { display: flex; gap: .6rem; align-items: baseline; padding: .1rem 0; font-size: .92rem; }
        .incidents time { font-variant-numeric: tabular-nums; white-space: nowrap; }
        """
}
