import ArgumentParser
import CarameloClient
import CarameloCommandLine
import CarameloContract
import CarameloLanguages

/// Applies `--publisher` to outgoing messages. Subcommands send through these methods, so that none can ignore the
/// option.
extension Broker {
    /// Nil without `--publisher`.
    var scope: PublisherScope? { publisher.map(PublisherScope.init) }

    /// Refuses `--publisher` for a message that covers the bookings of all publishers, and warns if the option has no
    /// effect.
    func checkScope(of key: String) throws(ExitCode) {
        switch scope?.reach(of: key) {
        case .everybody:
            Output.error.line(
                "bookings: \(key) covers all publishers, and can't be limited to one. Omit --publisher.")
            throw .validationFailure
        case .catalog where RouteTable.find(key)?.route.senders.contains(.publisher) == false:
            Output.error.line("bookings: --publisher has no effect here: all publishers share fares and flights.")
        case .own, .catalog, nil: return
        }
    }

    /// Returns the publisher of the client's login if it differs from `--publisher`; otherwise nil.
    func otherLogin(of client: BookingClient) async throws(ClientError) -> String? {
        guard let scope, let login = try await client.publisher() else { return nil }
        return PublisherScope(login).name == scope.name ? nil : login
    }

    /// Sends a command or a query. With `--publisher`, it uses the routing key that contains the publisher's name.
    /// - Returns: the reply's body.
    func send(
        _ key: String, _ body: [UInt8], by client: BookingClient, timeout: Duration
    ) async throws(ClientError) -> [UInt8] {
        try await client.ask(scoped(key), body, timeout: timeout)
    }

    /// The routing key with which a message is sent.
    func scoped(_ key: String) -> String {
        if case .own(let ownKey)? = scope?.reach(of: key) { ownKey } else { key }
    }
}

extension PublisherScope {
    /// Returns a warning if the outcome belongs to a booking of a different publisher.
    func remark(on outcome: BookingOutcome) -> String? {
        guard let owner = outcome.publisher, owner != name else { return nil }
        return "bookings: request \(outcome.requestID.printable) belongs to \(owner.printable), not to \(name): "
            + "the same request was sent before in that name."
    }
}
