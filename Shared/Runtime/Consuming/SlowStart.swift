/// Makes a new consumer fetch one message at a time while the head of its queue has been requeued often.
///
/// RabbitMQ 4 drops a message after 20 returns by default. When a consumer ends, every message that it held counts as
/// returned, handled or not. So a process that crashes soon after each start must not hold hundreds: it moves the first
/// ones to ``Quarantine`` before it takes more.
struct SlowStart {
    /// How many suspects are fetched. A process that has moved so many consumes normally.
    private static let maxSuspects = 64

    private var suspects = 0
    /// Whether a fetch has no answer yet.
    private var isFetching = false
    /// Whether to consume the queue normally.
    private(set) var isOver: Bool

    /// - Parameter isOver: whether to consume normally from the start.
    init(isOver: Bool = false) { self.isOver = isOver }

    /// Whether to fetch another message once the last one is handled.
    var isDue: Bool { !isFetching && !isOver }

    /// Records a fetch.
    mutating func begin() { isFetching = true }

    /// Records the result of a fetch.
    /// - Parameter isSuspect: whether there was a message, and it has been requeued often.
    mutating func note(isSuspect: Bool) {
        isFetching = false
        if isSuspect { suspects += 1 }
        if !isSuspect || suspects == Self.maxSuspects { isOver = true }
    }
}
