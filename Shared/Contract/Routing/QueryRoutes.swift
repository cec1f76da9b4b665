/// The section of ``RouteTable`` for the queries that external programs send.
package struct QueryRoutes: Sendable {
    package let queryBooking = TypedRoute(
        .query, RoutingKey.queryBooking, BookingQuery.read, to: QueueName.intakeQueries, from: .airline,
        named: .init(
            queue: QueueName.intakeAftersalesQueries, senders: .sellers,
            details: "Other bookings get `not_found`."),
        documentation: .init(
            title: "Booking query", summary: "Get a booking.",
            details: """
                The reply is the booking's current state: the fields of its outcome with the flight's current times, the
                `phone` and the latest `change`, or the `status` `pending`. An unknown booking gets `not_found`.
                """))

    package let queryBookings = TypedRoute(
        .query, RoutingKey.queryBookings, BookingsQuery.read, to: QueueName.intakeLists, from: .upstreamAndOperator,
        named: .init(
            queue: QueueName.intakeLists, senders: .publisherAndOperator,
            details: "The name in the key overrides any publisher in the body."),
        documentation: .init(
            title: "Booking list query", summary: "List bookings by booking number.",
            details: """
                To get the next page, repeat the query with `after` set to the reply's `next`. The last page has no
                `next`. `from` and `to` select by the date of the request in `REPORT_TIME_ZONE`.
                """))

    package let queryReport = TypedRoute(
        .query, RoutingKey.queryReport, ReportQuery.read, to: QueueName.statsQueries,
        from: [.upstream, .accountant, .operator],
        named: .init(
            queue: QueueName.statsForecasts, senders: [.publisher, .accountant, .operator],
            details: "Separate statistics exist for the first 1,000 publishers. Others get `unavailable`."),
        documentation: .init(
            title: "Report query", summary: "Get the statistics.",
            details: """
                A booking is counted on the date of its outcome in `REPORT_TIME_ZONE` (by default America/Bogota). A
                cancellation is subtracted from the date of the confirmation. A rejected request is counted for its
                destination only if the destination is registered. While the statistics are being rebuilt or lag behind
                the bookings, the report contains `"rebuilding": true`.

                `sold` and `refunded` are intended for accounting: neither value changes after the period has ended.
                """))

    package let queryQuote = TypedRoute(
        .query, RoutingKey.queryQuote, QuoteRequest.read, to: QueueName.intakeQueries, from: .sellers,
        named: .init(
            queue: QueueName.intakeQueries, senders: .sellers,
            details: "The quote has the promotion only if that publisher's terms allow it."),
        documentation: .init(
            title: "Quote query", summary: "Get the price of a booking without making it.",
            details: """
                The quote has the present price. If the query has a `flight_id`, the reply has the price of one seat in a
                party of `seats` on that flight, repeats the id, and includes a `reason` if the party cannot be booked
                now. An unregistered destination gets `unknown_destination`. A flight or destination that has no price
                yet gets the refusal `sale_closed`.
                """))

    package let queryDestination = TypedRoute(
        .query, RoutingKey.queryDestination, DestinationQuery.read, to: QueueName.intakeQueries, from: .sellers,
        documentation: .init(
            title: "Destination query", summary: "Get the current fare and taxes of a destination.",
            details: """
                A flight's own amounts and the tariff override these amounts; `query.quote` has the price that is
                charged. An unregistered destination gets `not_found`.
                """))

    package let queryDestinations = TypedRoute(
        .query, RoutingKey.queryDestinations, DestinationsQuery.read, to: QueueName.intakeQueries, from: .everybody,
        documentation: .init(
            title: "Destination list query", summary: "List all destinations with their fares and taxes.",
            details: """
                The reply also has the installation's currency and time zone. Destinations for tests, whose names begin
                with `caramelo-test-`, are listed only with `include_tests`.
                """))

    package let queryFlight = TypedRoute(
        .query, RoutingKey.queryFlight, FlightQuery.read, to: QueueName.intakeQueries, from: .sellers,
        documentation: .init(
            title: "Flight query", summary: "Get a flight.",
            details: "The reply includes the price and the free seats. An unknown flight gets `not_found`."))

    package let queryFlights = TypedRoute(
        .query, RoutingKey.queryFlights, FlightsQuery.read, to: QueueName.intakeLists, from: .sellers,
        documentation: .init(
            title: "Flight list query", summary: "Search for flights by route, dates and free seats.",
            details: """
                To get the next page, repeat the query with `after` set to the reply's `next`. The last page has no
                `next`. `from` and `to` are dates in the time zone of `origin`, or in `REPORT_TIME_ZONE` if the query
                has no origin with a zone. Flights are sorted by departure time. Flights to a destination for tests are
                found only if the query names that destination. With `seats`, `total_price` is the price of one seat in
                a party of that size.

                If no place has the exact name in `origin` or `destination`, letter case and accents are ignored, so
                `malaga` finds `Málaga`. If several places then match, nothing is found. Use the reply's spelling in
                requests.
                """))

    package let queryCustomer = TypedRoute(
        .query, RoutingKey.queryCustomer, CustomerQuery.read, to: QueueName.intakeQueries, from: .upstreamAndOperator,
        documentation: .init(
            title: "Customer query", summary: "Get a customer's loyalty points and number of bookings.",
            details: "An e-mail address that has never had a confirmed booking gets `not_found`."))

    package let querySettled = TypedRoute(
        .query, RoutingKey.querySettled, SettledQuery.read, to: QueueName.intakeQueries, from: .upstreamAndOperator,
        documentation: .init(
            title: "Settled bookings query",
            summary: "From stats to booking-intake: count the bookings that have an outcome.", isInternal: true
        ))

    package let queryAlike = TypedRoute(
        .query, RoutingKey.queryAlike, AlikeQuery.read, to: QueueName.intakeAftersalesQueries, from: .airline,
        named: .init(
            queue: QueueName.intakeAftersalesQueries, senders: .publisherAndOperator,
            details: "Of other bookings, the reply reveals only that their ids are in use."),
        documentation: .init(
            title: "Similar bookings query",
            summary: "From `bookings` to booking-intake: find the bookings that a passenger may already have.",
            isInternal: true))

    package let queryForecast = TypedRoute(
        .query, RoutingKey.queryForecast, ForecastQuery.read, to: QueueName.statsForecasts, from: .upstreamAndOperator,
        documentation: .init(
            title: "Forecast query", summary: "Get a forecast of bookings.",
            details: """
                The forecast starts today (in `REPORT_TIME_ZONE`), and is based on the bookings up to yesterday. The
                total is forecast separately from the summed counts, so the destinations' forecasts need not add up to
                the total.
                """))

    package let queryAdvice = TypedRoute(
        .query, RoutingKey.queryAdvice, AdviceQuery.read, to: QueueName.statsForecasts, from: .upstreamAndOperator,
        documentation: .init(
            title: "Advice query", summary: "Get recommendations for candy purchases and fare changes.",
            details: "No recommendation is applied automatically. Use `tariff.set` to change prices."))

    package let queryAsk = TypedRoute(
        .query, RoutingKey.queryAsk, AskQuery.read, to: QueueName.assistantQuestions, from: .upstreamAndOperator,
        documentation: .init(
            title: "Natural-language question", summary: "Ask a question in plain Spanish or English.",
            details: """
                This query requires the optional service assistant. A question never changes any data. Every number in
                `answer` also appears in `facts` or in the question. `understood` restates the question that was
                answered.

                The refusal `not_understood` lists the words that were not understood, and includes `suggestions`. The
                refusal `unavailable` means that too many questions are in progress, or that a required service is
                unavailable.
                """))

    package let queryPassengers = TypedRoute(
        .query, RoutingKey.queryPassengers, PassengersQuery.read, to: QueueName.intakeAftersalesQueries,
        from: .clerkAndOperator,
        documentation: .init(
            title: "Passenger list query", summary: "List the passengers of a flight.",
            details: """
                The list is paginated and sorted by booking number. With `lost_seat`, it contains the passengers who
                lost their booking when the flight was cancelled, and have not been rebooked. These passengers must be
                called, and so must those that `out_of_order` and `mail_failed` select.
                """))

    package let queryFind = TypedRoute(
        .query, RoutingKey.queryFind, FindQuery.read, to: QueueName.intakeSearches, from: .clerkAndOperator,
        documentation: .init(
            title: "Booking search", summary: "Search for bookings by number, id, e-mail address or name.",
            details: """
                Results are paginated, newest first. A name matches by whole words or word prefixes, regardless of word
                order, letter case and accents.

                Bookings with a matching number or id are on the first page. Names are not indexed: each page contains
                the matches from half a second of scanning, from newer to older bookings. A page can therefore be empty
                and still have a `next`.
                """))

    package let queryHistory = TypedRoute(
        .query, RoutingKey.queryHistory, HistoryQuery.read, to: QueueName.intakeSearches, from: .clerkAndOperator,
        named: .init(
            queue: QueueName.intakeSearches, senders: .sellers,
            details: "Other bookings get `not_found`."),
        documentation: .init(
            title: "Booking history query", summary: "Get the history of a booking.",
            details: """
                The steps are paginated, oldest first. For a pending booking, the reply also says what the booking is
                waiting for.
                """))

    package let queryChanges = TypedRoute(
        .query, RoutingKey.queryChanges, ChangesQuery.read, to: QueueName.intakeAftersalesQueries, from: [.operator],
        documentation: .init(
            title: "Audit log query", summary: "List who changed fares, departure times and seat counts.",
            details: "The changes to a `destination` or a `flight_id` are paginated, newest first."))

    package let queryComments = TypedRoute(
        .query, RoutingKey.queryComments, CommentsQuery.read, to: QueueName.intakeAftersalesQueries, from: [.operator],
        documentation: .init(
            title: "Comment list query", summary: "List passengers' comments.",
            details: """
                Comments are paginated, newest first. The automatic classification is wrong for one comment in four, so
                totals are more reliable than individual results.
                """))

    package let queryOpinions = TypedRoute(
        .query, RoutingKey.queryOpinions, ReportQuery.read, to: QueueName.intakeAftersalesQueries, from: [.operator],
        documentation: .init(
            title: "Comment statistics query",
            summary: "From stats to booking-intake: get the comment statistics for a report.", isInternal: true))
}
