import CarameloCommandLine
import CarameloHarness
import CarameloLanguages

extension Report {
    /// Draws the rates, the backlog and the faults over time.
    static func timeline(_ timeline: Timeline) -> Markup {
        let plot = Plot(timeline)
        let seconds = timeline.seconds
        let rates = Panel(
            plot, "commands and outcomes per second", top: 54, height: 150,
            maximum: seconds.map { max($0.confirmed, $0.outcomes) }.max() ?? 0)
        let backlog = Panel(
            plot, "backlog, messages", top: rates.bottom + 38, height: 90,
            maximum: seconds.compactMap(\.backlog).max() ?? 0)
        let lanes = Lanes(plot, timeline.faults, top: backlog.bottom + 20)
        let times = plot.ticks.map { second -> Markup in
            """
            <path class="grid" d="M\(plot.x(second)) \(rates.top)V\(lanes.bottom + 5)"/>\
            <text class="middle" x="\(plot.x(second))" y="\(lanes.bottom + 20)">\(Words.clock(second))</text>
            """
        }
        let marks = [("repaired", timeline.healed, 18.0), ("done", timeline.quiet, 36.0)].compactMap {
            name, second, y in
            second.map { mark(name, x: plot.x($0), y: y, to: lanes.bottom) }
        }
        return """
            <section>
            <h2>Timeline</h2>
            <ul class="legend">
            <li style="--colour: var(--confirmed)">commands confirmed per second</li>
            <li style="--colour: var(--outcomes)">outcomes seen per second</li>
            <li style="--colour: var(--backlog)">backlog: messages in all work queues</li>
            <li style="--colour: var(--line)">the broker didn’t answer</li>
            </ul>
            <div class="wide" role="region" aria-label="Timeline" tabindex="0">
            <svg viewBox="0 0 \(Plot.width) \(lanes.bottom + 28)" role="img" aria-labelledby="plot-title plot-text">
            <title id="plot-title">Load, backlog and faults over \(Words.clock(plot.length)) minutes</title>
            <desc id="plot-text">\(description(timeline))</desc>
            \(lanes.background)
            \(backlog.columns(bridged(seconds.map(\.backlog)), "backlog"))
            \(Markup(times))
            \(rates.frame)
            \(backlog.frame)
            \(rates.line(seconds.map(\.confirmed), "confirmed"))
            \(rates.line(seconds.map(\.outcomes), "outcomes"))
            \(lanes.bars)
            \(Markup(marks))
            </svg>
            </div>
            \(lanes.legend)
            </section>
            """
    }

    /// Fills gaps of up to three seconds between readings, because the backlog wasn't read every second.
    static func bridged(_ readings: [Int?]) -> [Int?] {
        var readings = readings
        var last = Int?.none
        for (second, reading) in readings.enumerated() where reading != nil {
            if let last, second - last <= 4 {
                for between in last + 1..<second { readings[between] = readings[last] }
            }
            last = second
        }
        return readings
    }

    private static func mark(_ name: String, x: Double, y: Double, to bottom: Double) -> Markup {
        """
        <path class="mark \(name)" d="M\(x) \(y - 12)V\(bottom)"/>\
        <text class="mark-name end" x="\(x - 6)" y="\(y)">\(name)</text>
        """
    }

    /// Describes the drawing for screen readers.
    private static func description(_ timeline: Timeline) -> String {
        let seconds = timeline.seconds
        return """
            Up to \(NumberFormat.count(seconds.map(\.confirmed).max() ?? 0)) commands confirmed and \
            \(NumberFormat.count(seconds.map(\.outcomes).max() ?? 0)) outcomes seen per second, a backlog of up to \
            \(Words.count(seconds.compactMap(\.backlog).max() ?? 0, "message")), \
            \(Words.count(timeline.faults.count, "fault"))
            """
    }
}
