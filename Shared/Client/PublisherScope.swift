import CarameloContract

/// Limits commands and queries to one publisher's bookings.
package struct PublisherScope: Sendable {
    /// What a kind of message is about, when it is sent for one publisher.
    package enum Reach: Sendable, Equatable {
        /// That publisher's bookings only, by this routing key.
        case own(key: String)
        /// Fares or flights, which belong to no publisher.
        case catalog
        /// The bookings of all publishers: it can't be limited.
        case everybody
    }

    /// The publisher as bookings have it. It has no dots and no wildcards, so it is safe in a routing key.
    package let name: String

    private static let catalog = [
        RoutingKey.queryQuote, RoutingKey.queryDestination, RoutingKey.queryDestinations, RoutingKey.queryFlight,
        RoutingKey.queryFlights, RoutingKey.queryChanges, RoutingKey.destinationSet, RoutingKey.flightSchedule,
    ]

    /// - Parameter name: it is cut and cleaned as the services do with an `app_id`.
    package init(_ name: String) {
        let cleaned = name.unicodeScalars.prefix(64).map { scalar -> Character in
            let isAllowed = scalar.isASCII && scalar != "." && Contract.isOfID(UInt8(scalar.value))
            return isAllowed ? Character(scalar) : "-"
        }
        self.name = cleaned.isEmpty ? "unknown" : String(cleaned)
    }

    /// What a message with this key is about. A key that is not listed here counts as everybody's.
    package func reach(of key: String) -> Reach {
        if RoutingKey.hasPublisherForm(key) { return .own(key: RoutingKey.own(key, of: name)) }
        return Self.catalog.contains(key) ? .catalog : .everybody
    }
}

extension BookingClient {
    /// Sends a query or a command about one publisher's bookings, and returns the reply. Another publisher's booking is
    /// `not_found`. This is for shared logins, such as `operator`: a publisher's login is limited anyway.
    ///
    /// Messages about fares and flights are sent as they are. Otherwise see ``ask(_:timeout:)``.
    /// - Throws: ``ClientError/unsendable(_:)`` for a message that can't be limited to one publisher, such as
    ///   ``ForecastQuery``; ``ClientError/refused(_:)`` if this login may not act for the publisher.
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
