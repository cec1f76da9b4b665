/// The section of ``RouteTable`` for the queries that other programs send.
package struct QueryRoutes: Sendable {
    package let queryBooking = TypedRoute(
        .query, RoutingKey.queryBooking, BookingQuery.read, to: QueueName.intakeQueries, from: .upstreamAndOperator,
        named: .init(
            queue: QueueName.aftersalesQueries, senders: .everybody,
            details: "A booking of others is `not_found`."),
        documentation: .init(
            title: "Query of a booking", summary: "One booking.",
            details: """
                The booking as it is now, with the fields of its outcome and the present `departs_at`; or its `status`
                `pending`; `not_found`.
                """))

    package let queryBookings = TypedRoute(
        .query, RoutingKey.queryBookings, BookingsQuery.read, to: QueueName.lists, from: .upstreamAndOperator,
        named: .init(
            queue: QueueName.lists, senders: .publisherAndOperator,
            details: "As `query.bookings`."),
        documentation: .init(
            title: "Query of bookings", summary: "Bookings by number.",
            details: """
                Ask again with `next` as `after` until there is no `next`. Days are those of the request in
                `REPORT_TIME_ZONE`.
                """))

    package let queryReport = TypedRoute(
        .query, RoutingKey.queryReport, ReportQuery.read, to: QueueName.reports, from: .upstreamAndOperator,
        named: .init(
            queue: QueueName.forecasts, senders: .publisherAndOperator,
            details: """
                As `query.report`. The first 1,000 publishers have statistics of their own; for others it is
                `unavailable`.
                """),
        documentation: .init(
            title: "Query of a report", summary: "The statistics.",
            details: """
                A day is that of the outcome in `REPORT_TIME_ZONE` (America/Bogota); a cancellation reduces the day of
                the confirmation. A rejected request counts for its destination only if that is registered. While
                statistics are being rebuilt the report says `"rebuilding": true`.

                `sold` and `refunded` are for accounts: neither changes when the time is over.
                """))

    package let queryQuote = TypedRoute(
        .query, RoutingKey.queryQuote, QuoteRequest.read, to: QueueName.intakeQueries, from: .everybody,
        documentation: .init(
            title: "Query of a quote", summary: "What a booking would cost.",
            details: """
                At the fare and taxes in force now; books nothing. With a `flight_id` the reply repeats it, and has a
                `reason` if the flight can't be booked now. `unknown_destination`.
                """))

    package let queryDestination = TypedRoute(
        .query, RoutingKey.queryDestination, DestinationQuery.read, to: QueueName.intakeQueries, from: .everybody,
        documentation: .init(
            title: "Query of a destination", summary: "The fare and taxes of one destination.",
            details: "In force now; `not_found`."))

    package let queryDestinations = TypedRoute(
        .query, RoutingKey.queryDestinations, DestinationsQuery.read, to: QueueName.intakeQueries, from: .everybody,
        documentation: .init(
            title: "Query of all destinations", summary: "The fare and taxes of every destination."))

    package let queryFlight = TypedRoute(
        .query, RoutingKey.queryFlight, FlightQuery.read, to: QueueName.intakeQueries, from: .everybody,
        documentation: .init(
            title: "Query of a flight", summary: "One flight.",
            details: "With `seats` and `seats_taken`; `not_found`."))

    package let queryFlights = TypedRoute(
        .query, RoutingKey.queryFlights, FlightsQuery.read, to: QueueName.lists, from: .everybody,
        documentation: .init(
            title: "Query of flights", summary: "Flights by departure.",
            details: """
                Ask again with `next` as `after` until there is no `next`. Days are those of `REPORT_TIME_ZONE`.
                """))

    package let queryCustomer = TypedRoute(
        .query, RoutingKey.queryCustomer, CustomerQuery.read, to: QueueName.intakeQueries, from: .upstreamAndOperator,
        documentation: .init(
            title: "Query of a customer", summary: "One customer.",
            details: "`not_found` before the first confirmed booking of the address."))

    package let querySettled = TypedRoute(
        .query, RoutingKey.querySettled, SettledQuery.read, to: QueueName.intakeQueries, from: .upstreamAndOperator,
        documentation: .init(
            title: "Query of what is settled",
            summary: "From stats verify to booking-intake: how many bookings are decided.", isInternal: true))

    package let queryAlike = TypedRoute(
        .query, RoutingKey.queryAlike, AlikeQuery.read, to: QueueName.aftersalesQueries, from: .upstreamAndOperator,
        documentation: .init(
            title: "Query of bookings that rows look like",
            summary: "From bookings import to booking-intake: which rows look like bookings that are there already.",
            isInternal: true))

    package let queryForecast = TypedRoute(
        .query, RoutingKey.queryForecast, ForecastQuery.read, to: QueueName.forecasts, from: .upstreamAndOperator,
        documentation: .init(
            title: "Query of a forecast", summary: "The bookings that are expected.",
            details: """
                It begins with today (in `REPORT_TIME_ZONE`), whose count so far is not used; the history ends
                yesterday. The total is forecast from the summed counts, so the destinations need not add up to it.
                """))

    package let queryAdvice = TypedRoute(
        .query, RoutingKey.queryAdvice, AdviceQuery.read, to: QueueName.forecasts, from: .upstreamAndOperator,
        documentation: .init(
            title: "Query of advice", summary: "Candies to buy, and fares to change.",
            details: "Nothing of it is carried out by itself: `destination.set` changes a fare."))

    package let queryAsk = TypedRoute(
        .query, RoutingKey.queryAsk, AskQuery.read, to: QueueName.questions, from: .upstreamAndOperator,
        documentation: .init(
            title: "Question in own words", summary: "A question in Spanish or English, in own words.",
            details: """
                Every number in `answer` stands in `facts` or in the question. Nothing is ever changed by a question.
                `understood` is the question that was answered. `not_understood` names the words that stand in the way,
                and has `suggestions`. `unavailable` means that too many ask at a time or a service that it needs is
                unavailable. It needs the service assistant, which is optional.
                """))

    package let queryPassengers = TypedRoute(
        .query, RoutingKey.queryPassengers, PassengersQuery.read, to: QueueName.aftersalesQueries, from: [.operator],
        documentation: .init(
            title: "Query of passengers", summary: "Who has a seat on a flight.",
            details: """
                For operators; by booking number, in pages. With `lost_seat` it lists whom the flight's cancellation has
                left without a booking.
                """))

    package let queryFind = TypedRoute(
        .query, RoutingKey.queryFind, FindQuery.read, to: QueueName.searches, from: [.operator],
        documentation: .init(
            title: "Search for bookings", summary: "Bookings by number, id, address or name.",
            details: """
                For operators; the latest first, in pages. The words of a name, or their beginnings, may have any order,
                letter case and accents.

                Bookings with that number or id come on the first page. Names have no index: a page has what a scan from
                the latest booking backwards finds in half a second, so it may be empty although it has a `next`.
                """))

    package let queryHistory = TypedRoute(
        .query, RoutingKey.queryHistory, HistoryQuery.read, to: QueueName.searches, from: [.operator],
        named: .init(
            queue: QueueName.searches, senders: .everybody,
            details: "A booking of others is `not_found`."),
        documentation: .init(
            title: "Query of a booking's history", summary: "What has happened to a booking.",
            details: """
                For operators; the oldest step first, in pages. The reply about a pending booking says what it waits
                for.
                """))

    package let queryChanges = TypedRoute(
        .query, RoutingKey.queryChanges, ChangesQuery.read, to: QueueName.aftersalesQueries, from: [.operator],
        documentation: .init(
            title: "Query of changes", summary: "Who has changed which fare, departure or number of seats.",
            details: "For operators; of a `destination` or a `flight_id`, latest first, in pages."))

    package let queryComments = TypedRoute(
        .query, RoutingKey.queryComments, CommentsQuery.read, to: QueueName.aftersalesQueries, from: [.operator],
        documentation: .init(
            title: "Query of comments", summary: "What passengers write.",
            details: """
                For operators; latest first, in pages. One comment in four is misread: sums are more reliable.
                """))

    package let queryOpinions = TypedRoute(
        .query, RoutingKey.queryOpinions, ReportQuery.read, to: QueueName.aftersalesQueries, from: [.operator],
        documentation: .init(
            title: "Query of the statistics of comments",
            summary: "From stats to booking-intake: the statistics of the comments for a report.", isInternal: true))
}
