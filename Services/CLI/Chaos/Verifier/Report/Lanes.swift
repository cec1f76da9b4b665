import CarameloHTML
import CarameloLanguages

/// Draws the faults of a run, with a lane for each kind of fault.
struct Lanes {
    private static let height = 20.0

    private let plot: Plot
    private let lanes: [(name: String, affected: Affected, faults: [Timeline.Span])]
    private let top: Double

    init(_ plot: Plot, _ faults: [Timeline.Span], top: Double) {
        self.plot = plot
        self.top = top
        lanes = Dictionary(grouping: faults, by: \.fault)
            .map { name, faults in (name, Affected(name), faults) }
            .sorted { ($0.1.rank, $0.0) < ($1.1.rank, $1.0) }
    }

    var bottom: Double { top + Double(lanes.count) * Self.height }

    private func y(_ lane: Int) -> Double { top + Double(lane) * Self.height }

    /// Shades every other lane.
    @HTMLBuilder var background: HTML {
        for lane in stride(from: 0, to: lanes.count, by: 2) {
            SVG.rectangle(class: "lane", x: 0, y: y(lane), width: Plot.width, height: Self.height)
        }
    }

    /// Draws each lane's name, number of faults and bars.
    @HTMLBuilder var bars: HTML {
        for (lane, kind) in lanes.enumerated() {
            let baseline = y(lane) + 14.5
            SVG.text(kind.name, class: "name", x: 4, y: baseline)
            SVG.text("×\(NumberFormat.count(kind.faults.count))", class: "end", x: Plot.left - 8, y: baseline)
            tag("g", ["style": "--colour: var(--\(kind.affected.colour))"]) {
                for fault in kind.faults { bar(fault, in: lane) }
            }
        }
    }

    /// Kills have no duration, so each bar has a minimum width.
    private func bar(_ fault: Timeline.Span, in lane: Int) -> HTML {
        let from = plot.x(fault.begins)
        let length = fault.ends - fault.begins
        let lasting = length >= 0.05 ? ", for \(TimeFormat.seconds(length))" : ""
        let waits = fault.waits.map { "; \($0.sentence)" } ?? ""
        return SVG.rectangle(
            class: "fault", x: from, y: y(lane) + 4, width: max(2.5, plot.x(fault.ends) - from),
            height: Self.height - 8,
            tooltip: "\(fault.fault): \(fault.target) at \(TimeFormat.clock(fault.begins))\(lasting)\(waits)")
    }

    /// Explains the colours.
    var legend: HTML {
        let affected = Affected.allCases.filter { part in lanes.contains { $0.affected == part } }
        if affected.isEmpty { return HTML() }
        return tag("ul", ["class": "legend", "aria-label": "Parts that the faults affected"]) {
            for part in affected { tag("li", ["style": "--colour: var(--\(part.colour))"]) { part.rawValue } }
        }
    }
}

/// The part of the system that a fault affects. The plot groups and colours faults by part, in the order of these
/// cases.
enum Affected: String, CaseIterable {
    case services
    case clocks
    case network = "the network between"
    case broker = "RabbitMQ"
    case database = "PostgreSQL"
    case redis = "Redis"

    /// - Parameter fault: the fault's name, as given to `--faults`.
    init(_ fault: String) {
        self =
            switch fault.split(separator: "-").first {
            case "clock": .clocks
            case "network", "cut": .network
            case "rabbitmq", "queue", "connections", "listener": .broker
            case "postgres": .database
            case "redis": .redis
            default: .services
            }
    }

    /// The name of the CSS variable with the part's colour.
    var colour: String { "\(self)" }

    var rank: Int { Self.allCases.firstIndex(of: self) ?? 0 }
}
