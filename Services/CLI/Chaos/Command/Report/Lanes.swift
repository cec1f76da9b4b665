import CarameloHarness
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
    var background: Markup {
        Markup(
            stride(from: 0, to: lanes.count, by: 2).map { lane -> Markup in
                #"<rect class="lane" x="0" y="\#(y(lane))" width="\#(Plot.width)" height="\#(Self.height)"/>"#
            })
    }

    /// Draws names, counts and bars. Kills have no length, so their bars get a minimum width.
    var bars: Markup {
        Markup(
            lanes.enumerated().map { lane, kind -> Markup in
                let bars = kind.faults.map { fault -> Markup in
                    let from = plot.x(fault.begins)
                    let length = fault.ends - fault.begins
                    let lasting = length >= 0.05 ? ", for \(Words.seconds(length))" : ""
                    let waits = fault.waits.map { "; \($0.sentence)" } ?? ""
                    return """
                        <rect class="fault" x="\(from)" y="\(y(lane) + 4)" width="\(max(2.5, plot.x(fault.ends) - from))" \
                        height="\(Self.height - 8)"><title>\(fault.fault): \(fault.target) at \(Words.clock(fault.begins))\
                        \(lasting)\(waits)</title></rect>
                        """
                }
                return """
                    <text class="name" x="4" y="\(y(lane) + 14.5)">\(kind.name)</text>\
                    <text class="end" x="\(Plot.left - 8)" y="\(y(lane) + 14.5)">×\(NumberFormat.count(kind.faults.count))</text>
                    <g style="--colour: var(--\(kind.affected.colour))">
                    \(Markup(bars))
                    </g>
                    """
            })
    }

    /// Explains the colours.
    var legend: Markup {
        let affected = Affected.allCases.filter { each in lanes.contains { $0.affected == each } }
        if affected.isEmpty { return "" }
        let items = affected.map { each -> Markup in
            #"<li style="--colour: var(--\#(each.colour))">\#(each.rawValue)</li>"#
        }
        return """
            <ul class="legend" aria-label="Parts that the faults affected">
            \(Markup(items))
            </ul>
            """
    }
}

/// The part of the system that a fault affects. The plot groups and colours faults by it, in this order.
enum Affected: String, CaseIterable {
    case services
    case clocks
    case network = "the network between"
    case broker = "RabbitMQ"
    case database = "PostgreSQL"
    case redis = "Redis"

    /// - Parameter fault: a name for `--faults`.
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

    /// The name of its colour in the CSS.
    var colour: String { "\(self)" }

    var rank: Int { Self.allCases.firstIndex(of: self) ?? 0 }
}
