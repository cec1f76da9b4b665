/// Every message on the exchange `bookings`, and every event: its key, type, queues, and who may send it.
///
/// Bindings, handlers, the client's keys and the check of edited dead letters follow from this table. `./dev generate`
/// writes it to `Shared/AsyncAPI/routes.json`, from which the broker's permissions and the manual's list of messages
/// are made.
///
/// A new kind of message needs a new queue: during an upgrade, replicas of the earlier version would get it from an
/// existing one.
package struct RouteTable: Sendable {
    // MARK: Commands

    // A cancellation shares the queue of what it cancels, so that it doesn't overtake that.
    package let bookingRequest = TypedRoute(
        .command, RoutingKey.bookingRequest, BookingRequest.read, to: QueueName.requests, from: everybody,
        problems: \.problems)
    package let bookingCancel = TypedRoute(
        .command, RoutingKey.bookingCancel, BookingCancel.read, to: QueueName.requests, from: upstreamAndOperator,
        named: .init(queue: QueueName.aftersales, senders: everybody))
    package let bookingGroup = TypedRoute(
        .command, RoutingKey.bookingGroup, BookingGroup.read, to: QueueName.groups, from: everybody)
    package let bookingGroupCancel = TypedRoute(
        .command, RoutingKey.bookingGroupCancel, GroupCancel.read, to: QueueName.groups, from: upstreamAndOperator,
        named: .init(queue: QueueName.aftersales, senders: everybody))
    package let bookingChange = TypedRoute(
        .command, RoutingKey.bookingChange, BookingChange.read, to: QueueName.aftersales, from: upstreamAndOperator,
        named: .init(queue: QueueName.aftersales, senders: everybody))
    package let bookingComment = TypedRoute(
        .command, RoutingKey.bookingComment, BookingComment.read, to: QueueName.aftersales, from: upstreamAndOperator,
        named: .init(queue: QueueName.aftersales, senders: everybody))
    package let bookingRecord = TypedRoute(
        .command, RoutingKey.bookingRecord, { try BookingRecord.read($0) }, to: QueueName.records, from: [.operator])
    package let destinationSet = TypedRoute(
        .command, RoutingKey.destinationSet, DestinationSet.read, to: QueueName.changes, from: [.operator])
    package let flightSchedule = TypedRoute(
        .command, RoutingKey.flightSchedule, FlightSchedule.read, to: QueueName.changes, from: [.operator])
    package let flightCancel = TypedRoute(
        .command, RoutingKey.flightCancel, FlightCancel.read, to: QueueName.aftersales, from: [.operator])
    package let customerForget = TypedRoute(
        .command, RoutingKey.customerForget, CustomerForget.read, to: QueueName.aftersales, from: [.operator])
    package let bookingResend = TypedRoute(
        .command, RoutingKey.bookingResend, BookingResend.read, to: QueueName.mails, from: [.operator])

    // MARK: Queries

    package let queryBooking = TypedRoute(
        .query, RoutingKey.queryBooking, BookingQuery.read, to: QueueName.intakeQueries, from: upstreamAndOperator,
        named: .init(queue: QueueName.aftersalesQueries, senders: everybody))
    package let queryBookings = TypedRoute(
        .query, RoutingKey.queryBookings, BookingsQuery.read, to: QueueName.lists, from: upstreamAndOperator,
        named: .init(queue: QueueName.lists, senders: publisherAndOperator))
    package let queryReport = TypedRoute(
        .query, RoutingKey.queryReport, ReportQuery.read, to: QueueName.reports, from: upstreamAndOperator,
        named: .init(queue: QueueName.forecasts, senders: publisherAndOperator))
    package let queryQuote = TypedRoute(
        .query, RoutingKey.queryQuote, QuoteRequest.read, to: QueueName.intakeQueries, from: everybody)
    package let queryDestination = TypedRoute(
        .query, RoutingKey.queryDestination, DestinationQuery.read, to: QueueName.intakeQueries, from: everybody)
    package let queryDestinations = TypedRoute(
        .query, RoutingKey.queryDestinations, DestinationsQuery.read, to: QueueName.intakeQueries, from: everybody)
    package let queryFlight = TypedRoute(
        .query, RoutingKey.queryFlight, FlightQuery.read, to: QueueName.intakeQueries, from: everybody)
    package let queryFlights = TypedRoute(
        .query, RoutingKey.queryFlights, FlightsQuery.read, to: QueueName.lists, from: everybody)
    package let queryCustomer = TypedRoute(
        .query, RoutingKey.queryCustomer, CustomerQuery.read, to: QueueName.intakeQueries, from: upstreamAndOperator)
    package let querySettled = TypedRoute(
        .query, RoutingKey.querySettled, SettledQuery.read, to: QueueName.intakeQueries, from: upstreamAndOperator)
    package let queryAlike = TypedRoute(
        .query, RoutingKey.queryAlike, AlikeQuery.read, to: QueueName.aftersalesQueries, from: upstreamAndOperator)
    package let queryForecast = TypedRoute(
        .query, RoutingKey.queryForecast, ForecastQuery.read, to: QueueName.forecasts, from: upstreamAndOperator)
    package let queryAdvice = TypedRoute(
        .query, RoutingKey.queryAdvice, AdviceQuery.read, to: QueueName.forecasts, from: upstreamAndOperator)
    package let queryAsk = TypedRoute(
        .query, RoutingKey.queryAsk, AskQuery.read, to: QueueName.questions, from: upstreamAndOperator)
    package let queryPassengers = TypedRoute(
        .query, RoutingKey.queryPassengers, PassengersQuery.read, to: QueueName.aftersalesQueries, from: [.operator])
    package let queryFind = TypedRoute(
        .query, RoutingKey.queryFind, FindQuery.read, to: QueueName.searches, from: [.operator])
    package let queryHistory = TypedRoute(
        .query, RoutingKey.queryHistory, HistoryQuery.read, to: QueueName.searches, from: [.operator],
        named: .init(queue: QueueName.searches, senders: everybody))
    package let queryChanges = TypedRoute(
        .query, RoutingKey.queryChanges, ChangesQuery.read, to: QueueName.aftersalesQueries, from: [.operator])
    package let queryComments = TypedRoute(
        .query, RoutingKey.queryComments, CommentsQuery.read, to: QueueName.aftersalesQueries, from: [.operator])
    package let queryOpinions = TypedRoute(
        .query, RoutingKey.queryOpinions, ReportQuery.read, to: QueueName.aftersalesQueries, from: [.operator])

    // MARK: Events

    package let bookingAccepted = TypedRoute(
        .event, RoutingKey.bookingAccepted, decoder(BookingAccepted.self), to: QueueName.accepted)
    package let bookingPriced = TypedRoute(
        .event, RoutingKey.bookingPriced, decoder(BookingPriced.self), to: QueueName.prices)
    package let bookingConfirmed = TypedRoute(
        .event, RoutingKey.bookingConfirmed, decoder(BookingOutcome.self), to: QueueName.candies, QueueName.figures,
        QueueName.notifications)
    package let bookingRejected = TypedRoute(
        .event, RoutingKey.bookingRejected, decoder(BookingOutcome.self), to: QueueName.figures, QueueName.notifications
    )
    package let bookingCancelled = TypedRoute(
        .event, RoutingKey.bookingCancelled, decoder(BookingOutcome.self), to: QueueName.figures,
        QueueName.notifications)
    package let bookingChanged = TypedRoute(
        .event, RoutingKey.bookingChanged, decoder(BookingChanged.self), to: QueueName.changedBookings)
    package let bookingRecorded = TypedRoute(
        .event, RoutingKey.bookingRecorded, decoder(BookingOutcome.self), to: QueueName.candies, QueueName.figures)
    package let candyAccounted = TypedRoute(
        .event, RoutingKey.candyAccounted, decoder(CandyAccounted.self), to: QueueName.figures)
    package let customerRegistered = TypedRoute(
        .event, RoutingKey.customerRegistered, decoder(CustomerRegistered.self), to: QueueName.notifications)
    package let loyaltyAwarded = TypedRoute(.event, RoutingKey.loyaltyAwarded, decoder(LoyaltyAwarded.self))
    package let letterGroupOpened = TypedRoute(.event, RoutingKey.letterGroupOpened, decoder(LetterGroupOpened.self))

    // MARK: Between our services

    package let quoteFared = TypedRoute(.query, RoutingKey.quoteFared, QuoteFared.decodeInRange, to: QueueName.quotes)
    package let customerForgotten = TypedRoute(
        .command, RoutingKey.customerForgotten, CustomerForgotten.decodeInRange, to: QueueName.letterOperations)
    package let mailRequested = TypedRoute(
        .command, RoutingKey.mailRequested, MailRequest.decodeInRange, to: QueueName.resends)
    package let mailReported = TypedRoute(
        .command, RoutingKey.mailReported, MailReports.decodeInRange, to: QueueName.mails)
    package let eventRefused = TypedRoute(
        .command, RoutingKey.eventRefused, RefusedEvent.decodeInRange, to: QueueName.refusedEvents)
    package let figuresSettled = TypedRoute(
        .command, RoutingKey.figuresSettled, FiguresCheckpoint.decodeInRange, to: QueueName.settled,
        QueueName.checkpoints)
    package let figuresCheckpoint = TypedRoute(
        .command, RoutingKey.figuresCheckpoint, FiguresCheckpoint.decodeInRange, to: QueueName.checkpoints)
    package let figuresReplay = TypedRoute(
        .command, RoutingKey.figuresReplay, RebuildRequest.read, to: QueueName.replays)
    package let bookingReplayed = TypedRoute(
        .command, RoutingKey.bookingReplayed, RebuildBookings.read, to: QueueName.figures, QueueName.candies)
    package let candyReplayed = TypedRoute(
        .command, RoutingKey.candyReplayed, RebuildCandies.read, to: QueueName.figures)

    /// The query that asks one service how it is.
    package static func route(of service: HealthReporter) -> TypedRoute<HealthQuery> {
        TypedRoute(.query, service.routingKey, HealthQuery.read, to: QueueName.health(of: service), from: [.operator])
    }

    /// The operations on dead letters, which all read the same fields.
    package static func route(of operation: LetterOperation) -> TypedRoute<LetterQuestion> {
        let isQuery = [.list, .summary, .show, .export, .replays].contains(operation)
        return TypedRoute(
            isQuery ? .query : .command, operation.routingKey, LetterQuestion.read, to: QueueName.letterOperations,
            from: [.operator])
    }
}

private let everybody = Route.Sender.allCases
private let upstreamAndOperator: [Route.Sender] = [.upstream, .operator]
private let publisherAndOperator: [Route.Sender] = [.publisher, .operator]

private func decoder<Message: Event>(_ type: Message.Type) -> @Sendable ([UInt8]) throws -> Message {
    { try JSON.decode(type, from: $0) }
}
