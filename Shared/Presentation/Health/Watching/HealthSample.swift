import CarameloContract

/// The state of an installation at one moment of watching it. Times are seconds since the watch began.
package struct HealthSample: Sendable {
    /// A replica that has replied recently.
    struct Replica: Sendable {
        let id: String
        let service: HealthReporter
        let startTime: Double
        let lostConnections: Int
        /// Nil if the replica's release does not announce shutdowns.
        let isStopping: Bool?
    }

    package let time: Double
    /// The recent replies, from which a ``HealthReport`` is made in the reader's language.
    package var replies = HealthReplies()
    /// The number of each service's replicas that are connected to the broker, where it is known.
    var replicaCounts: [HealthReporter: Int] = [:]
    /// The replicas whose ids are known. ``replicaCounts`` includes each of them.
    var replicas: [Replica] = []
    /// The handled messages per second, where that rate is known.
    var rates: [HealthStep: Double] = [:]
    /// When the newest of the replies arrived; nil if there is no recent reply.
    package var lastReply: Double?

    /// The number of a service's connected replicas, without those that have stopped replying.
    func replyingReplicas(of service: HealthReporter) -> Int? {
        replicaCounts[service].map { $0 - replies.silentReplicas[service, default: 0] }
    }
}
