import CarameloContract

/// Limits commands and queries to one publisher's bookings.
package struct PublisherScope: Sendable, Equatable {
    /// How a message can be restricted to one publisher.
    package enum Reach: Sendable, Equatable {
        /// This routing key restricts the message to the publisher's bookings.
        case own(key: String)
        /// The message concerns fares or flights, which belong to no publisher, and needs no restriction.
        case catalog
        /// The message concerns the bookings of all publishers, and cannot be restricted.
        case everybody
    }

    /// The publisher's name as it is stored with bookings. It has no dots and no wildcards, so it is safe in a routing
    /// key.
    package let name: String

    private static let catalog = [
        RoutingKey.queryDestination, RoutingKey.queryDestinations, RoutingKey.queryFlight, RoutingKey.queryFlights,
        RoutingKey.queryChanges, RoutingKey.destinationSet, RoutingKey.flightSchedule, RoutingKey.flightReschedule,
    ]

    /// - Parameter name: is truncated and sanitised in the same way as the services treat an `app_id`.
    package init(_ name: String) {
        let cleaned = name.unicodeScalars.prefix(64).map { scalar -> Character in
            let isAllowed = scalar.isASCII && scalar != "." && Contract.isOfID(UInt8(scalar.value))
            return isAllowed ? Character(scalar) : "-"
        }
        self.name = cleaned.isEmpty ? "unknown" : String(cleaned)
    }

    /// Returns how a message with this routing key can be restricted. An unknown key cannot be restricted.
    package func reach(of key: String) -> Reach {
        if RoutingKey.hasPublisherForm(key) { return .own(key: RoutingKey.own(key, of: name)) }
        return Self.catalog.contains(key) ? .catalog : .everybody
    }
}

extension BookingClient {
    /// Sends a command or query that is restricted to one publisher's bookings, and returns the reply. Another
    /// publisher's booking gets the refusal `not_found`.
    ///
    /// Use this method with a shared login, such as `operator`; a publisher's login is always restricted. A quote has
    /// that publisher's promotion. Other messages about fares and flights are sent without a restriction. In all other
    /// respects, the method works like ``ask(_:timeout:)``.
    /// - Throws: ``ClientError/unsendable(_:)`` for a message that cannot be restricted to one publisher, such as
    ///   `ForecastQuery`, or ``ClientError/refused(_:)`` if the login may not act for the publisher.
    public func ask<Question: Answerable>(
        _ question: Question, of publisher: String, timeout: Duration = .seconds(60)
    ) async throws(ClientError) -> Answer<Question.Reply> {
        switch PublisherScope(publisher).reach(of: Question.routingKey) {
        case .own(let key): return try Answer(await ask(key, JSON.encode(question), timeout: timeout))
        case .catalog: return try await ask(question, timeout: timeout)
        case .everybody: throw .unsendable("\(Question.routingKey) can't be limited to one publisher")
        }
    }
}
