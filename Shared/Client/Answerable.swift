import CarameloContract

/// A query or command that gets a reply. Send it with ``BookingClient/ask(_:timeout:)``.
public protocol Answerable<Reply>: Encodable, Sendable {
    /// The type of the answer.
    associatedtype Reply: Decodable & Sendable
    /// The routing key in the exchange `bookings`.
    static var routingKey: String { get }
}

extension BookingClient {
    /// A client that connects when it is first used.
    /// - Parameters:
    ///   - url: such as `amqps://shop:password@broker.example.com/`, with commas between the nodes of one cluster; by
    ///     default the value of `AMQP_URL`.
    ///   - name: your program's name, which the broker's operators see; it is the `app_id` of your messages, too.
    /// - Throws: ``ClientError/wrongAddress(_:_:)`` for a URL that can't be used.
    public convenience init(url: String? = nil, name: String) throws(ClientError) {
        self.init(addresses: try BrokerAddresses.find(option: url, named: "the broker's URL"), name: name)
    }

    /// Requests a booking and waits for its outcome, which may be a rejection.
    ///
    /// After an error the request may still be booked. Send it again with the same `request_id`: it is idempotent.
    /// - Returns: `failed` if the `request_id` is invalid or belongs to another request.
    /// - Throws: ``ClientError/nobodyServes(_:)`` at once if the services have never run. After `timeout`, the reason
    ///   why there is no outcome.
    public func request(
        _ request: BookingRequest, timeout: Duration = .seconds(60)
    ) async throws(ClientError) -> Answer<BookingOutcome> {
        try Answer(await self.request(JSON.encode(request), requestID: request.requestID, timeout: timeout))
    }

    /// Sends a query or a command, such as ``QuoteRequest`` or ``BookingCancel``, and returns the reply.
    ///
    /// The message is resent with the same id until a reply comes. Commands are deduplicated, so each takes effect
    /// once. A command about a pending booking waits for its outcome, so it may take effect after a timeout.
    /// - Throws: ``ClientError/nobodyServes(_:)`` at once if the services have never run. After `timeout`, the reason
    ///   why there is no reply.
    public func ask<Question: Answerable>(
        _ question: Question, timeout: Duration = .seconds(60)
    ) async throws(ClientError) -> Answer<Question.Reply> {
        try Answer(await ask(Question.routingKey, JSON.encode(question), timeout: timeout))
    }
}

extension Answer {
    /// Decodes the body of a reply.
    /// - Throws: ``ClientError/unreadable(_:)``
    public init(_ body: [UInt8]) throws(ClientError) {
        // Lists may be longer than other messages.
        do { self = try JSON.decode(Self.self, from: body, limit: .max) } catch { throw .unreadable("\(error)") }
    }

    /// The value of a successful reply.
    /// - Throws: the refusal; compare its `rawCode` with the constants of ``RawCode``.
    public func get() throws(CommandReply) -> Value {
        switch self {
        case .answered(let value): return value
        case .failed(let refusal): throw refusal
        }
    }
}

// MARK: What can be asked

extension BookingQuery: Answerable {
    /// The booking as it is now.
    public typealias Reply = BookingStatus
    /// `query.booking`
    public static var routingKey: String { RoutingKey.queryBooking }
}

extension QuoteRequest: Answerable {
    /// The price, and whether the flight could be booked now.
    public typealias Reply = Quote
    /// `query.quote`
    public static var routingKey: String { RoutingKey.queryQuote }
}

extension ReportQuery: Answerable {
    /// The statistics.
    public typealias Reply = Report
    /// `query.report`
    public static var routingKey: String { RoutingKey.queryReport }
}

extension ForecastQuery: Answerable {
    /// The bookings that are expected.
    public typealias Reply = Forecast
    /// `query.forecast`
    public static var routingKey: String { RoutingKey.queryForecast }
}

extension AdviceQuery: Answerable {
    /// Candies to buy, and fares to change.
    public typealias Reply = Advice
    /// `query.advice`
    public static var routingKey: String { RoutingKey.queryAdvice }
}

extension AskQuery: Answerable {
    /// The answer in words; the assistant must be running.
    public typealias Reply = AskAnswer
    /// `query.ask`
    public static var routingKey: String { RoutingKey.queryAsk }
}

extension CustomerQuery: Answerable {
    /// Loyalty points and bookings.
    public typealias Reply = CustomerAnswer
    /// `query.customer`
    public static var routingKey: String { RoutingKey.queryCustomer }
}

extension FlightQuery: Answerable {
    /// The flight and its seats.
    public typealias Reply = Flight
    /// `query.flight`
    public static var routingKey: String { RoutingKey.queryFlight }
}

extension DestinationQuery: Answerable {
    /// Its fare and taxes.
    public typealias Reply = Destination
    /// `query.destination`
    public static var routingKey: String { RoutingKey.queryDestination }
}

extension DestinationsQuery: Answerable {
    /// Destinations with their fares and taxes.
    public typealias Reply = DestinationList
    /// `query.destinations`
    public static var routingKey: String { RoutingKey.queryDestinations }
}

extension FlightsQuery: Answerable {
    /// A page of flights.
    public typealias Reply = FlightList
    /// `query.flights`
    public static var routingKey: String { RoutingKey.queryFlights }
}

extension BookingsQuery: Answerable {
    /// A page of bookings.
    public typealias Reply = BookingList
    /// `query.bookings`
    public static var routingKey: String { RoutingKey.queryBookings }
}

extension BookingCancel: Answerable {
    /// Whether it took effect. A pending booking is cancelled as soon as it is confirmed.
    public typealias Reply = CommandReply
    /// `booking.cancel`
    public static var routingKey: String { RoutingKey.bookingCancel }
}

extension BookingChange: Answerable {
    /// Whether it took effect. For a pending booking it comes after the outcome.
    public typealias Reply = CommandReply
    /// `booking.change`
    public static var routingKey: String { RoutingKey.bookingChange }
}

extension BookingComment: Answerable {
    /// Whether it is kept.
    public typealias Reply = CommandReply
    /// `booking.comment`
    public static var routingKey: String { RoutingKey.bookingComment }
}

extension FlightCancel: Answerable {
    /// How many passengers were moved, and how many bookings cancelled.
    public typealias Reply = CommandReply
    /// `flight.cancel`
    public static var routingKey: String { RoutingKey.flightCancel }
}

extension CustomerForget: Answerable {
    /// How many bookings were erased, and which dead letters still contain the address.
    public typealias Reply = CommandReply
    /// `customer.forget`
    public static var routingKey: String { RoutingKey.customerForget }
}

extension PassengersQuery: Answerable {
    /// A page of passengers.
    public typealias Reply = PassengerList
    /// `query.passengers`
    public static var routingKey: String { RoutingKey.queryPassengers }
}

extension ChangesQuery: Answerable {
    /// A page of changes.
    public typealias Reply = ChangeList
    /// `query.changes`
    public static var routingKey: String { RoutingKey.queryChanges }
}

extension CommentsQuery: Answerable {
    /// A page of comments.
    public typealias Reply = CommentList
    /// `query.comments`
    public static var routingKey: String { RoutingKey.queryComments }
}

extension GroupCancel: Answerable {
    /// Whether it took effect, for all bookings of the group.
    public typealias Reply = CommandReply
    /// `booking.group_cancel`
    public static var routingKey: String { RoutingKey.bookingGroupCancel }
}

extension BookingRecord: Answerable {
    /// Whether it is stored. A duplicate of the record also succeeds.
    public typealias Reply = CommandReply
    /// `booking.record`
    public static var routingKey: String { RoutingKey.bookingRecord }
}

extension DestinationSet: Answerable {
    /// Whether it took effect.
    public typealias Reply = CommandReply
    /// `destination.set`
    public static var routingKey: String { RoutingKey.destinationSet }
}

extension FlightSchedule: Answerable {
    /// Whether it took effect.
    public typealias Reply = CommandReply
    /// `flight.schedule`
    public static var routingKey: String { RoutingKey.flightSchedule }
}
