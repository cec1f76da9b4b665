import CarameloContract

/// Each topic is offered to the model as a tool without parameters. The rules extract places, dates and ids from the
/// question, so the model can't invent them.
extension Topic {
    /// Reads the tool calls of a message. Returns nil unless all are well-formed and name the same topic.
    init?(chosenIn message: JSON.Object) {
        let calls = message["tool_calls"]?.array ?? []
        let topics = calls.map { call -> Topic? in
            let function = call.object?["function"]?.object
            let arguments = (function?["arguments"]?.string).flatMap { try? JSON.object(Array($0.utf8)) }
            return arguments == nil ? nil : Topic.allCases.first { $0.tool.name == function?["name"]?.string }
        }
        guard calls.count <= Request.maxQueries, Set(topics).count == 1, let topic = topics[0] else { return nil }
        self = topic
    }

    /// The tool definitions as JSON.
    static var tools: String {
        let functions = allCases.map(\.tool).map { name, description in
            """
            {"type":"function","function":{"name":"\(name)","description":"\(description)",\
            "parameters":{"type":"object","properties":{},"required":[],"additionalProperties":false}}}
            """
        }
        return "[" + functions.joined(separator: ",") + "]"
    }

    private var tool: (name: String, description: String) {
        switch self {
        case .price: ("quote", "What a journey costs: fare, discount, taxes, total.")
        case .destinations: ("destinations", "All destinations with their fares and taxes.")
        case .flight: ("flight", "Departure and free seats of the flight with a given id.")
        case .flights: ("flights", "The flights to a destination or on some days.")
        case .booking: ("booking", "What became of one booking.")
        case .customer: ("customer", "Loyalty points and bookings of an e-mail address.")
        case .statistics:
            ("report", "Figures of the past: bookings, takings, taxes, cancellations, children, candies, pets.")
        case .comments: ("comments", "What passengers say.")
        case .recommendation: ("recommendation", "Which destination to choose.")
        case .forecast: ("forecast", "Bookings that are expected from today on.")
        case .candyStock: ("candies", "How many candies to buy.")
        case .fareAdvice: ("advice", "Which fares to change.")
        }
    }
}
