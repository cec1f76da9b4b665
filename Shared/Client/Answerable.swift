import CarameloContract

/// A command or query that gets a reply. Send it with ``BookingClient/ask(_:timeout:)``.
public protocol Answerable<Reply>: Encodable, Sendable {
    /// The type of a successful reply. A refusal is always a `CommandReply`.
    associatedtype Reply: Decodable & Sendable
    /// The routing key with which the message is published to the exchange `bookings`.
    static var routingKey: String { get }
}

extension BookingClient {
    /// Creates a client that connects when it is first used.
    /// - Parameters:
    ///   - url: the broker's URL, such as `amqps://shop:password@broker.example.com/`, with commas between the nodes of
    ///     a cluster. Nil means the value of `AMQP_URL`, or else `amqp://guest:guest@127.0.0.1:5672/`.
    ///   - name: your program's name, which the broker shows to operators. It is also the `app_id` of your messages,
    ///     and with a shared login their publisher name.
    /// - Throws: ``ClientError/wrongAddress(_:_:)`` if the URL or the TLS settings are invalid.
    public convenience init(url: String? = nil, name: String) throws(ClientError) {
        self.init(addresses: try BrokerAddresses.find(option: url, named: "the broker's URL"), name: name)
    }

    /// Requests a booking, and waits up to `timeout` for its outcome.
    ///
    /// After an error, the request may still be booked. Send the same request again: it is booked only once.
    /// - Returns: `answered` with the outcome, which may be a rejection, or `failed` if the request id is invalid or
    ///   belongs to a different request.
    /// - Throws: ``ClientError/nobodyServes(_:)`` immediately if the services have never run. After `timeout`, the
    ///   error that explains why no outcome has arrived.
    public func request(
        _ request: BookingRequest, timeout: Duration = .seconds(60)
    ) async throws(ClientError) -> Answer<BookingOutcome> {
        try Answer(await self.request(JSON.encode(request), requestID: request.requestID, timeout: timeout))
    }

    /// Sends a command or query, such as `BookingCancel` or `QuoteRequest`, and waits up to `timeout` for the reply.
    ///
    /// The client resends the message with the same id until a reply arrives. Commands are deduplicated, so each takes
    /// effect once. A command about a pending booking waits for the booking's outcome, and may therefore take effect
    /// after a timeout.
    /// - Returns: `answered` with the reply, or `failed` if the service has refused the message.
    /// - Throws: ``ClientError/nobodyServes(_:)`` immediately if the services have never run. After `timeout`, the
    ///   error that explains why no reply has arrived.
    public func ask<Question: Answerable>(
        _ question: Question, timeout: Duration = .seconds(60)
    ) async throws(ClientError) -> Answer<Question.Reply> {
        try Answer(await ask(Question.routingKey, JSON.encode(question), timeout: timeout))
    }
}

extension Answer {
    /// Decodes the body of a reply, which may have any size.
    /// - Throws: `ClientError.unreadable` if the body is neither a `Value` nor a refusal.
    public init(_ body: [UInt8]) throws(ClientError) {
        // Lists may be longer than other messages.
        do { self = try JSON.decode(Self.self, from: body, limit: .max) } catch { throw .unreadable("\(error)") }
    }

    /// Returns the value of a successful reply.
    /// - Throws: the refusal.
    public func get() throws(CommandReply) -> Value {
        switch self {
        case .answered(let value): return value
        case .failed(let refusal): throw refusal
        }
    }
}

// MARK: Conformances

extension BookingQuery: Answerable {
    /// The booking's current state: pending, or its outcome.
    public typealias Reply = BookingStatus
    /// The routing key, `query.booking`.
    public static var routingKey: String { RoutingKey.queryBooking }
}

extension QuoteRequest: Answerable {
    /// The current price, and the reason if the flight cannot be booked.
    public typealias Reply = Quote
    /// The routing key, `query.quote`.
    public static var routingKey: String { RoutingKey.queryQuote }
}

extension ReportQuery: Answerable {
    /// The statistics of the bookings that match the query's filters.
    public typealias Reply = Report
    /// The routing key, `query.report`.
    public static var routingKey: String { RoutingKey.queryReport }
}

extension ForecastQuery: Answerable {
    /// The expected bookings, with prediction intervals.
    public typealias Reply = Forecast
    /// The routing key, `query.forecast`.
    public static var routingKey: String { RoutingKey.queryForecast }
}

extension AdviceQuery: Answerable {
    /// The recommended candy purchase, and one page of fare recommendations.
    public typealias Reply = Advice
    /// The routing key, `query.advice`.
    public static var routingKey: String { RoutingKey.queryAdvice }
}

extension AskQuery: Answerable {
    /// The answer as text. It arrives only if the optional service assistant is running.
    public typealias Reply = AskAnswer
    /// The routing key, `query.ask`.
    public static var routingKey: String { RoutingKey.queryAsk }
}

extension CustomerQuery: Answerable {
    /// The customer's loyalty points and number of bookings.
    public typealias Reply = CustomerAnswer
    /// The routing key, `query.customer`.
    public static var routingKey: String { RoutingKey.queryCustomer }
}

extension FlightQuery: Answerable {
    /// The flight with its price and its free seats.
    public typealias Reply = Flight
    /// The routing key, `query.flight`.
    public static var routingKey: String { RoutingKey.queryFlight }
}

extension DestinationQuery: Answerable {
    /// The destination with its current fare and taxes.
    public typealias Reply = Destination
    /// The routing key, `query.destination`.
    public static var routingKey: String { RoutingKey.queryDestination }
}

extension DestinationsQuery: Answerable {
    /// The destinations with their fares and taxes, and the installation's currency and time zone.
    public typealias Reply = DestinationList
    /// The routing key, `query.destinations`.
    public static var routingKey: String { RoutingKey.queryDestinations }
}

extension FlightsQuery: Answerable {
    /// One page of flights, sorted by departure time.
    public typealias Reply = FlightList
    /// The routing key, `query.flights`.
    public static var routingKey: String { RoutingKey.queryFlights }
}

extension BookingsQuery: Answerable {
    /// One page of bookings, sorted by booking number.
    public typealias Reply = BookingList
    /// The routing key, `query.bookings`.
    public static var routingKey: String { RoutingKey.queryBookings }
}

extension BookingCancel: Answerable {
    /// A successful reply means that the booking is cancelled, or will be cancelled as soon as it is confirmed.
    public typealias Reply = CommandReply
    /// The routing key, `booking.cancel`.
    public static var routingKey: String { RoutingKey.bookingCancel }
}

extension BookingChange: Answerable {
    /// A successful reply means that the change was applied or superseded. For a pending booking, the reply arrives
    /// after the outcome.
    public typealias Reply = CommandReply
    /// The routing key, `booking.change`.
    public static var routingKey: String { RoutingKey.bookingChange }
}

extension BookingComment: Answerable {
    /// A successful reply means that the comment is stored, or that a later comment has superseded it.
    public typealias Reply = CommandReply
    /// The routing key, `booking.comment`.
    public static var routingKey: String { RoutingKey.bookingComment }
}

extension FlightCancel: Answerable {
    /// A successful reply has the numbers of moved and cancelled bookings, and the broken trips.
    public typealias Reply = CommandReply
    /// The routing key, `flight.cancel`.
    public static var routingKey: String { RoutingKey.flightCancel }
}

extension CustomerForget: Answerable {
    /// A successful reply has the number of erased bookings, and lists the bookings and dead letters that stay.
    public typealias Reply = CommandReply
    /// The routing key, `customer.forget`.
    public static var routingKey: String { RoutingKey.customerForget }
}

extension PassengersQuery: Answerable {
    /// One page of the flight's passengers, sorted by booking number.
    public typealias Reply = PassengerList
    /// The routing key, `query.passengers`.
    public static var routingKey: String { RoutingKey.queryPassengers }
}

extension ChangesQuery: Answerable {
    /// One page of the audit log, newest change first.
    public typealias Reply = ChangeList
    /// The routing key, `query.changes`.
    public static var routingKey: String { RoutingKey.queryChanges }
}

extension CommentsQuery: Answerable {
    /// One page of comments, newest first.
    public typealias Reply = CommentList
    /// The routing key, `query.comments`.
    public static var routingKey: String { RoutingKey.queryComments }
}

extension GroupCancel: Answerable {
    /// A successful reply applies to all bookings of the group.
    public typealias Reply = CommandReply
    /// The routing key, `booking.group_cancel`.
    public static var routingKey: String { RoutingKey.bookingGroupCancel }
}

extension BookingRecord: Answerable {
    /// A successful reply means that the booking is stored. A duplicate of the record also succeeds.
    public typealias Reply = CommandReply
    /// The routing key, `booking.record`.
    public static var routingKey: String { RoutingKey.bookingRecord }
}

extension DestinationSet: Answerable {
    /// After a successful reply that is not `superseded`, every new request uses the new fare and taxes.
    public typealias Reply = CommandReply
    /// The routing key, `destination.set`.
    public static var routingKey: String { RoutingKey.destinationSet }
}

extension FlightSchedule: Answerable {
    /// After a successful reply that is not `superseded`, every new request uses the flight's new values.
    public typealias Reply = CommandReply
    /// The routing key, `flight.schedule`.
    public static var routingKey: String { RoutingKey.flightSchedule }
}
