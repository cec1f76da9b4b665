// The elements of the arrays in `topology.json`.
import CarameloContract

struct ExchangeRow: Encodable {
    let name: String
    let type: String

    init(_ exchange: Topology.DeclaredExchange) {
        name = exchange.name
        type = exchange.type
    }
}

struct QueueRow: Encodable {
    let name: String
    let kind: String
    let summary: String

    init(_ queue: ServiceQueue) {
        name = queue.name
        kind = queue.kind.rawValue
        summary = queue.summary
    }
}

/// An argument of a queue's declaration. Either `number` or `text` holds the value.
struct ArgumentRow: Encodable {
    let queue: String
    let name: String
    var number: Int?
    var text: String?

    static func rows(of queue: Topology.DeclaredQueue) -> [Self] {
        queue.arguments.sorted { $0.key < $1.key }.map { name, value in
            switch value {
            case .int(let number): Self(queue: queue.name, name: name, number: number)
            case .text(let text): Self(queue: queue.name, name: name, text: text)
            }
        }
    }
}

struct BindingRow: Encodable {
    let source: String
    let key: String
    let destination: String
    let type: String

    init(_ binding: Topology.Binding) {
        source = binding.exchange
        key = binding.routingKey
        destination = binding.destination
        type = binding.isToExchange ? "exchange" : "queue"
    }
}

struct RetryRow: Encodable {
    let queue: String
    let milliseconds: Int
    let fast: Bool

    static func rows(fast: Bool) -> [Self] {
        RetrySchedule(fast: fast).delays.map { Self(queue: $0.name, milliseconds: $0.milliseconds, fast: fast) }
    }
}
