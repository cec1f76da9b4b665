import CarameloContract

/// An element of `routes.json`.
struct RouteRow: Encodable {
    struct Named: Encodable {
        let queue: String
        let senders: [String]
        let details: String?
    }

    let key: String
    let kind: String
    let type: String
    let queues: [String]
    let formerQueue: String?
    let senders: [String]
    let named: Named?
    let exchange: String
    let publisher: String?
    let `internal`: Bool
    let title: String
    let summary: String
    let details: String?

    init(_ route: Route) {
        key = route.key
        kind = route.kind.rawValue
        type = "\(route.type)"
        queues = route.queues
        formerQueue = route.formerQueue
        senders = route.senders.map(\.rawValue)
        named = route.named.map { Named(queue: $0.queue, senders: $0.senders.map(\.rawValue), details: $0.details) }
        exchange = route.documentation.exchange
        publisher = route.documentation.publisher
        `internal` = route.isInternal
        title = route.documentation.title
        summary = route.documentation.summary
        details = route.documentation.details
    }
}
