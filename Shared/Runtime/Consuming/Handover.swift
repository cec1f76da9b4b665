/// A consumer's attempt to finish its messages, so that it can close its channel and leave the queue to a faster
/// replica.
///
/// The consumer is not cancelled first, because RabbitMQ before 4.3 never requeues the messages of a cancelled consumer
/// whose node is lost. It withholds its acknowledgements instead, so that deliveries stop when the prefetch is used up.
/// Messages that still arrive after a second are withheld from the workers, and are requeued with the channel.
struct Handover {
    private static let graceSeconds = 1.0
    /// An attempt is limited and repeated, because a stuck batch must not stop the other workers.
    private static let attemptSeconds = 15.0
    private static let periodSeconds = 60.0

    let start: ContinuousClock.Instant

    func withholdsAcks(at now: ContinuousClock.Instant) -> Bool { seconds(at: now) < Self.attemptSeconds }

    func withholdsDeliveries(at now: ContinuousClock.Instant) -> Bool {
        (Self.graceSeconds..<Self.attemptSeconds).contains(seconds(at: now))
    }

    /// The seconds since the latest attempt began.
    private func seconds(at now: ContinuousClock.Instant) -> Double {
        ((now - start) / .seconds(1)).truncatingRemainder(dividingBy: Self.periodSeconds)
    }
}
