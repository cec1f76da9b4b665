import CarameloCommandLine
import CarameloHTML
import CarameloLanguages

extension Report {
    /// Draws the waits, the rates, the backlog and the faults over time. Against an installation, these are the faults
    /// that the run has observed.
    static func timeline(_ verdict: Verdict) -> HTML {
        let isPrivate = verdict.setup.deployment == nil
        let timeline = verdict.timeline
        let plot = Plot(timeline)
        let seconds = timeline.seconds
        let waited = seconds.map { Int(($0.longestWait ?? 0).rounded()) }
        let waits = Panel(plot, "longest wait of a booking, seconds", top: 54, height: 80, maximum: waited.max() ?? 0)
        let rates = Panel(
            plot, "commands and outcomes per second", top: waits.bottom + 38, height: 90,
            maximum: seconds.map { max($0.confirmed, $0.outcomes) }.max() ?? 0)
        let backlog = Panel(
            plot, "backlog, messages", top: rates.bottom + 38, height: 70,
            maximum: seconds.compactMap(\.backlog).max() ?? 0)
        let observed = (verdict.observed ?? []).filter { $0.kind != "replicas-added" }.map {
            Timeline.Span(fault: $0.subject, target: $0.text, begins: $0.begins, ends: $0.ends ?? plot.length)
        }
        let lanes = Lanes(plot, isPrivate ? timeline.faults : observed, top: backlog.bottom + 20)
        let viewBox = "0 0 \(SVG.number(Plot.width)) \(SVG.number(lanes.bottom + 28))"
        let drawing = tag("svg", ["viewBox": viewBox, "role": "img", "aria-labelledby": "plot-title plot-text"]) {
            tag("title", ["id": "plot-title"]) {
                "Waits, load, backlog and faults over \(TimeFormat.clock(plot.length)) minutes"
            }
            tag("desc", ["id": "plot-text"]) { description(timeline) }
            lanes.background
            backlog.columns(bridged(seconds.map(\.backlog)), "backlog")
            for second in plot.ticks {
                SVG.verticalLine(class: "grid", x: plot.x(second), from: waits.top, to: lanes.bottom + 5)
                SVG.text(TimeFormat.clock(second), class: "middle", x: plot.x(second), y: lanes.bottom + 20)
            }
            waits.columns(waited, "services")
            waits.frame
            rates.frame
            backlog.frame
            rates.line(seconds.map(\.confirmed), "confirmed")
            rates.line(seconds.map(\.outcomes), "outcomes")
            lanes.bars
            if let healed = timeline.healed {
                mark(isPrivate ? "repaired" : "all sent", x: plot.x(healed), y: 18, to: lanes.bottom)
            }
            if let quiet = timeline.quiet {
                mark(isPrivate ? "done" : "all outcomes", x: plot.x(quiet), y: 36, to: lanes.bottom)
            }
        }
        return tag("section") {
            tag("h2") { "Timeline" }
            tag("ul", ["class": "legend"]) {
                tag("li", ["style": "--colour: var(--confirmed)"]) { "commands confirmed by the broker" }
                tag("li", ["style": "--colour: var(--outcomes)"]) { "outcomes seen" }
                tag("li", ["style": "--colour: var(--backlog)"]) { "backlog: messages in all work queues" }
                tag("li", ["style": "--colour: var(--line)"]) { "backlog unknown" }
            }
            tag("div", ["class": "wide", "role": "region", "aria-label": "Timeline", "tabindex": "0"]) { drawing }
            if isPrivate { lanes.legend }
        }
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

    /// Draws a labelled vertical line that marks a moment of the run.
    @HTMLBuilder private static func mark(_ name: String, x: Double, y: Double, to bottom: Double) -> HTML {
        SVG.verticalLine(class: "mark \(name)", x: x, from: y - 12, to: bottom)
        SVG.text(name, class: "mark-name end", x: x - 6, y: y)
    }

    /// Describes the drawing for screen readers.
    private static func description(_ timeline: Timeline) -> String {
        let seconds = timeline.seconds
        return """
            Up to \(NumberFormat.count(seconds.map(\.confirmed).max() ?? 0)) commands confirmed and \
            \(NumberFormat.count(seconds.map(\.outcomes).max() ?? 0)) outcomes seen per second, a backlog of up to \
            \(NumberFormat.count(seconds.compactMap(\.backlog).max() ?? 0, "message")), \
            \(NumberFormat.count(timeline.faults.count, "fault"))
            """
    }
}
