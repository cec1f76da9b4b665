/// Wakes one task. Rings are not counted: several before a wait end it once.
package struct Signal: Sendable {
    package let wakeups: AsyncStream<Void>
    private let continuation: AsyncStream<Void>.Continuation

    package init() { (wakeups, continuation) = AsyncStream.makeStream(bufferingPolicy: .bufferingNewest(1)) }

    package func ring() { continuation.yield() }

    /// Ends ``wakeups``, after a ring that nobody has heard yet.
    func finish() { continuation.finish() }
}
