/// The section of ``RouteTable`` for the messages that manage a booked trip, and for the ledger.
package struct TripRoutes: Sendable {
    package let tripChange = TypedRoute(
        .command, RoutingKey.tripChange, TripChange.read, to: QueueName.intakeAftersales, from: .airline,
        named: .init(
            queue: QueueName.intakeAftersales, senders: .sellers,
            details: "Other bookings get `not_found`. After departure, a new flight or name gets `flight_departed`."),
        documentation: .init(
            title: "Trip change", summary: "Change several bookings of a trip: either all of them or none.",
            details: """
                A single transaction changes each booking as `booking.change` would, with the same refusals and the same
                rules for `revision` and duplicates. In addition, the key without a publisher's name can move passengers
                off a flight that has departed.

                The command is refused with `invalid_request` if the bookings belong to different trips, or if it has a
                `passenger_name` and the bookings have different names. The reply has `broken_trips` if the change puts
                a passenger's flights out of order; the change is applied nevertheless.
                """))

    package let tripCancel = TypedRoute(
        .command, RoutingKey.tripCancel, TripCancel.read, to: QueueName.intakeAftersales, from: .airline,
        named: .init(queue: QueueName.intakeAftersales, senders: .sellers, details: "Other bookings get `not_found`."),
        documentation: .init(
            title: "Trip cancellation", summary: "Cancel several bookings of a trip: either all of them or none.",
            details: """
                A single transaction cancels each booking as `booking.cancel` would, with the same refusals. There is no
                `force`, so a flown booking always gets `flight_departed`. Bookings of different trips get
                `invalid_request`.
                """))

    package let tripExchange = TypedRoute(
        .command, RoutingKey.tripExchange, TripExchange.read, to: QueueName.intakeAftersales, from: .airline,
        named: .init(queue: QueueName.intakeAftersales, senders: .sellers, details: "Other bookings get `not_found`."),
        problems: \.problems,
        documentation: .init(
            title: "Trip exchange", summary: "Replace bookings of a trip with new bookings.",
            details: """
                Use an exchange for any change that affects the price, such as a more expensive date or a pet. A single
                transaction accepts the requests as a group would, and cancels the replaced bookings with the reason
                `exchanged`. The seats of the replaced bookings count as free for the requests. A `hold_id` names a hold
                of the sender. The new bookings belong to the same trip and publisher, and have `replaces`.

                A request that omits `flight_id`, `phone`, `language`, `has_pet` or `has_promotion` keeps the value of
                the replaced booking. A replacement earns no bonus for a first booking. The price is the current price,
                unless `keep_fare` is set.

                A booking that has lost its seat in `flight.cancel` can be replaced once, on any flight of its route. It
                is not cancelled or refunded again, and the new booking is a sale at the full price. With the routing
                key without a name, `keep_fare` sells it at the former amounts, also after the sale has ended.

                If one request cannot be booked, all are stored as rejected, the trip is unchanged, and nobody is mailed.
                A new attempt needs new request ids. If `reply_to` is set, the reply is sent when all new bookings have
                an outcome. Sending the same exchange again changes nothing, and returns the current state of its
                bookings. If the airline cancels the new flight while the new bookings are pending, they are rejected,
                the replaced bookings stay cancelled, and the passenger is mailed.

                The command is refused, and nothing is stored, in these cases:

                - `not_found`, `not_confirmed`: a replaced booking is unknown, cancelled, rejected or already replaced.
                - `wrong_destination`, `wrong_origin`: a booking that has lost its seat would get another route.
                - `flight_departed`: the flight of a replaced booking has departed.
                - `erased`: the personal data of a replaced booking has been erased.
                - `request_id_reused`: a new `request_id` is repeated or already in use.
                - `invalid_request`: an id is unusable, a field beside `requests` is unknown, a booking is replaced
                  twice, the replaced bookings belong to different trips, or `keep_fare` is combined with another
                  flight, another destination or a hold. For a booking that has lost its seat, `keep_fare` allows
                  another flight, but no publisher's name in the routing key.
                """))

    package let queryTrip = TypedRoute(
        .query, RoutingKey.queryTrip, TripQuery.read, to: QueueName.intakeAftersalesQueries, from: .airline,
        named: .init(
            queue: QueueName.intakeAftersalesQueries, senders: .sellers, details: "Other trips get `not_found`."),
        documentation: .init(
            title: "Trip query", summary: "Get all bookings of a trip.",
            details: """
                A trip is a group, or a booking without a group, together with the bookings that have replaced them. The
                query names the trip by exactly one of `group_id`, `request_id` and `booking_number`. The bookings are
                paginated and sorted by booking number. An unknown trip gets `not_found`.
                """))

    package let querySales = TypedRoute(
        .query, RoutingKey.querySales, SalesQuery.read, to: QueueName.intakeSearches, from: [.accountant, .operator],
        named: .init(
            queue: QueueName.intakeSearches, senders: [.publisher, .accountant, .operator],
            details: "The name in the key overrides any publisher in the body."),
        documentation: .init(
            title: "Ledger query", summary: "List the sales and refunds of a period.",
            details: """
                The ledger has a `sale` for each confirmation, and a `refund` with negative amounts for each
                cancellation. `from` and `to` are dates in `REPORT_TIME_ZONE`. The totals equal `sold` and `refunded` of
                the report with the same filters.

                `departs_from` and `departs_to` are dates at each flight's origin. They select the rows whose current
                flight departs then, even if it was cancelled, and no rows without a flight.

                The rows are paginated, oldest first. With a filter, a page can be empty and still have a `next`.
                """))

    package let queryRevenue = TypedRoute(
        .query, RoutingKey.queryRevenue, RevenueQuery.read, to: QueueName.intakeSearches,
        from: [.accountant, .operator],
        documentation: .init(
            title: "Revenue query", summary: "Sum the ledger for each route or publisher.",
            isInternal: true))

    package let queryLoads = TypedRoute(
        .query, RoutingKey.queryLoads, LoadsQuery.read, to: QueueName.intakeSearches, from: [.accountant, .operator],
        documentation: .init(
            title: "Load query", summary: "Sum the ledger and the seats of the flights in a period of travel.",
            isInternal: true))
}
