import CarameloAMQP

/// The deliveries that wait for a worker, in the order in which they will be handled.
///
/// With fair queuing, publishers are served round-robin. Each delivery belongs to the *round* after its publisher's
/// previous delivery, and the rounds are handled in order. A publisher without waiting deliveries joins the current
/// round.
///
/// Without fair queuing, interactive deliveries form a round before all other deliveries.
struct WaitingDeliveries {
    private let usesFairQueuing: Bool
    private var entries: [(round: Int, delivery: Delivery)] = []
    /// The round of each publisher's last waiting delivery.
    private var lastRounds: [String: Int] = [:]
    /// The total size of the bodies and headers; counted only with fair queuing.
    private(set) var bytes = 0

    init(usesFairQueuing: Bool) { self.usesFairQueuing = usesFairQueuing }

    var count: Int { entries.count }
    var isEmpty: Bool { entries.isEmpty }
    var first: Delivery? { entries.first?.delivery }
    var all: [Delivery] { entries.map(\.delivery) }

    mutating func append(_ deliveries: [Delivery]) {
        for delivery in deliveries {
            if usesFairQueuing {
                insertFairly(delivery)
            } else {
                insert(delivery, inRound: delivery.isInteractive ? 0 : 1)
            }
        }
    }

    private mutating func insertFairly(_ delivery: Delivery) {
        let publisher = delivery.publisher
        let current = entries.first?.round ?? 0
        let round = lastRounds[publisher].map { $0 + 1 } ?? current
        lastRounds[publisher] = round
        insert(delivery, inRound: round)
        bytes += delivery.size
    }

    private mutating func insert(_ delivery: Delivery, inRound round: Int) {
        let endOfRound = entries.lastIndex { $0.round <= round }.map { $0 + 1 } ?? 0
        entries.insert((round, delivery), at: endOfRound)
    }

    /// Removes and returns the next deliveries, up to `limit`.
    mutating func take(_ limit: Int) -> [Delivery] {
        let batch = entries.prefix(limit).map(\.delivery)
        entries.removeFirst(batch.count)
        if usesFairQueuing {
            bytes -= batch.reduce(0) { $0 + $1.size }
            let current = entries.first?.round ?? .max
            lastRounds = lastRounds.filter { $0.value >= current }
        }
        return batch
    }

    /// Removes and returns all deliveries.
    mutating func takeAll() -> [Delivery] { take(count) }
}

extension Delivery {
    fileprivate var size: Int { body.count + message.headers.encodedSize }
}
