import CarameloContract

/// The state of an installation at one moment of watching it. Times are seconds since the watch began.
package struct HealthSample: Sendable {
    package let time: Double
    /// The recent replies, from which a ``HealthReport`` is made in the reader's language.
    package var replies = HealthReplies()
    /// The replicas that have not ended, by id.
    var replicas: [HealthReporter: [String: ReplicaRoster.Entry]] = [:]
    /// The handled messages per second, where that rate is known.
    var rates: [HealthStep: Double] = [:]
    /// The average milliseconds that the bookings of the last second took; nil if there was no booking.
    var bookingTime: Double?
    /// When the newest of the replies arrived; nil if there is no recent reply.
    package var lastReply: Double?
}
