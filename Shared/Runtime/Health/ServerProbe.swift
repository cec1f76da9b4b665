import CarameloContract

/// A cheap check of the server that all subscriptions of a service need. It runs every second, also while the service
/// is idle, and determines the replica's ``ServerState``.
package struct ServerProbe: Sendable {
    let name: String
    let responses: @Sendable () -> Int
    let delay: (@Sendable () -> Duration?)?
    let check: @Sendable () async throws -> Void
    /// The database that the latest check has found, for the replies to health queries.
    package var database: @Sendable () -> ServiceHealth.Database? = { nil }

    /// - Parameters:
    ///   - name: the server's name in `/readyz`.
    ///   - responses: counts the server's responses to any request of this replica. While the count rises, a check
    ///     that takes long means that the server is slow, not unavailable.
    ///   - delay: is called once a second, and returns the server's response time, or `nil` if there is no new
    ///     measurement. Without this function, the duration of the check is the response time.
    ///   - check: throws unless the server can do the service's work.
    package init(
        _ name: String, responses: @escaping @Sendable () -> Int = { 0 },
        delay: (@Sendable () -> Duration?)? = nil, check: @escaping @Sendable () async throws -> Void
    ) {
        self.name = name
        self.responses = responses
        self.delay = delay
        self.check = check
    }
}

/// The state of a server, as one replica sees it. Consuming, readiness, metrics and health replies all read this state.
enum ServerState: Equatable {
    case working
    /// The server responds late. The replica stays ready, and consumes with a lower priority.
    case slow
    case unavailable(String)

    var problem: String? { if case .unavailable(let problem) = self { problem } else { nil } }
}
