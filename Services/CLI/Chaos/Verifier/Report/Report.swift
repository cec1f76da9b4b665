import CarameloHTML
import CarameloExperiments
import CarameloHealth
import CarameloLanguages

/// Builds the HTML report of a run.
enum Report {
    static func page(_ verdict: Verdict) -> Page {
        let picture = verdict.health.map { SystemPicture($0, showing: .range, in: .english, clock: TimeFormat.clock) }
        return Page(title: verdict.sentence, style: style, SystemPicture.style) {
            tag("p", ["class": "about"]) { "Caramelo chaos run, seed \(verdict.setup.seed)" }
            tag("h1", ["class": verdict.isValid ? "good" : "bad"]) {
                "\(verdict.isValid ? "✔" : "✘") \(verdict.sentence)"
            }
            if verdict.waits.bookings > 0 {
                tag("p", ["class": "wait"]) { "The longest wait was \(TimeFormat.brief(verdict.waits.longest))." }
                tag("p") { "\(verdict.waits.sentence)." }
            }
            tag("p") { verdict.summary }
        } main: {
            findings(verdict.findings)
            if let picture, verdict.setup.deployment != nil { observed(picture) }
            timeline(verdict)
            if let picture {
                tag("section") {
                    tag("h2") { "The steps" }
                    tag("p", ["class": "about"]) {
                        "The state at the end, and the lowest and highest values of the run."
                    }
                    picture.html
                }
            }
            if !verdict.unchecked.isEmpty {
                tag("section") {
                    tag("h2") { "Limits of this verdict" }
                    tag("ul") { for part in verdict.unchecked { tag("li") { "\(part.sentence)." } } }
                }
            }
            counts(verdict)
            verdict.tableOfWaits.html
            handovers(verdict.handovers).html
            ResourceUsage.table(verdict.holdings).html
            gaps(verdict.gaps)
            setup(verdict.setup)
        }
    }

    private static func observed(_ picture: SystemPicture) -> HTML {
        tag("section") {
            tag("h2") { "Observed changes" }
            picture.incidentList
        }
    }

    /// The CSS that this report adds to the common style sheet.
    static let style: StaticString = """
        :root { --confirmed: #0b5cad; --outcomes: #d2600a; --backlog: #8b6fd0;
          --services: #c0322b; --broker: #d2600a; --database: #2563c9; --redis: #b0308f; --network: #0b7f77; --clocks: #6b6660; }
        @media (prefers-color-scheme: dark) {
          :root { --confirmed: #6bb1ff; --outcomes: #ffa04d; --backlog: #9f86e0;
            --services: #ff7b72; --broker: #ffa04d; --database: #79a8ff; --redis: #ee85d3; --network: #45cfc4; --clocks: #a8a198; } }
        .wait { margin: 0; font-size: 1.25rem; font-weight: 650; }
        .subject { width: 18rem; overflow-wrap: break-word; }
        .matrix td, .matrix thead th { padding: .3rem .75rem; } .matrix thead th:first-child { padding-left: 0; }
        .matrix tbody th { padding-left: 1rem; font-weight: 400; white-space: nowrap; }
        .matrix th.group { padding: .9rem 0 .3rem; font-weight: 600; }
        .setup th { width: 9rem; }
        .pair { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(100%, 18rem), 1fr)); gap: 1.5rem 2.5rem;
          align-items: start; margin-top: 1.5rem; }
        .area { fill: var(--colour); fill-opacity: .5; }
        .away, .lane { fill: var(--shade); } .fault { fill: var(--colour); }
        .mark { stroke: var(--good); stroke-width: 1.5; } .mark:is(.repaired, .sent) { stroke-dasharray: 5 4; }
        svg text.mark-name { fill: var(--good); stroke: var(--paper); stroke-width: 5px; paint-order: stroke; }
        @media (max-width: 40rem) {
          .matrix { font-size: .78rem; } .matrix td, .matrix thead th { padding: .3rem .2rem; } .matrix tbody th { padding-left: .4rem; }
          .matrix thead th + th { writing-mode: vertical-rl; text-align: left; }
          .stacked thead { position: absolute; clip-path: inset(50%); }
          .stacked tr { display: grid; grid-template-columns: auto 1fr; gap: 0 .75rem; padding: .35rem 0;
            border-bottom: 1px solid var(--line); }
          .stacked th, .stacked td { padding: 0; border: 0; } .subject { width: auto; overflow-wrap: anywhere; } .stacked td:last-child { grid-column: 1 / -1; } }
        """
}
