/// The section of ``RouteTable`` for the commands that external programs send.
package struct CommandRoutes: Sendable {
    package let bookingRequest = TypedRoute(
        .command, RoutingKey.bookingRequest, BookingRequest.read, to: QueueName.intakeRequests, from: .airline,
        named: .init(queue: QueueName.intakeRequests, senders: .sellers, details: nil), problems: \.problems,
        documentation: .init(
            title: "Booking request", summary: "Request a booking.",
            details: """
                The request is stored once under its `request_id`, priced, and then confirmed or rejected. If `reply_to`
                is set, the final outcome is also sent there. No reply is sent while the booking is pending, except to a
                duplicate request, which gets the `status` `pending`. A duplicate may have a different `expires_at`,
                `expected_total`, `hold_id`, `unless_seated`, `phone` or `language`; the values of the first request
                apply. A duplicate is answered even if it has unknown fields.

                A request without a usable `request_id` has no outcome: it becomes a dead letter, and the reply is
                `invalid_request`. A different request with a known id is refused with `request_id_reused`, and has no
                outcome either.

                A rejection reports the first of these reasons that applies:

                | reason | the request |
                |---|---|
                | `invalid_request` | has an invalid or unknown field, or lacks a required one; see `problems` |
                | `expired` | arrived after its `expires_at` |
                | `unknown_destination` | names a destination that is not registered |
                | `already_seated` | has `unless_seated`, and a passenger of this name and age is on the flight |
                | `hold_used` | names a hold that a passenger of this name, age and address has used on the flight |
                | `unknown_flight` | names a flight that is not scheduled |
                | `flight_cancelled` | names a flight that was cancelled |
                | `wrong_destination` | names a flight to a different destination |
                | `flight_departed` | names a flight that has departed |
                | `sale_closed` | arrived after the flight's `sale_ends_at`, without a valid hold; or has no price yet |
                | `flight_full` | names a flight without a free seat |
                | `no_promotion` | claims a promotion of 0 %, and has no `expected_total` that accepts the full price |
                | `price_changed` | would cost `current_total`: not its `expected_total`, or more than its hold |
                | `group` | belongs to a group in which another request cannot be booked |
                """))

    package let bookingCancel = TypedRoute(
        .command, RoutingKey.bookingCancel, BookingCancel.read, to: QueueName.intakeAftersales,
        formerly: QueueName.intakeRequests,
        from: .airline,
        named: .init(
            queue: QueueName.intakeAftersales, senders: .sellers,
            details: "Other bookings get `not_found`. `force` does not cancel a flown booking."),
        documentation: .init(
            title: "Cancellation", summary: "Cancel a booking.",
            details: """
                The result depends on the booking's status:

                - Replaced by an exchange: the reply is `not_confirmed`, and names the new booking in `replaced_by`.
                - Confirmed: the booking is cancelled, its seat is released, and its amounts are subtracted from the
                  statistics.
                - Flown: the command is refused with `flight_departed`, unless it has `"force": true`.
                - Pending: the reply is `{"ok": true}`, and the booking is cancelled as soon as it is confirmed.
                - Already cancelled: the reply is `{"ok": true}`.
                - Rejected: the command is refused with `not_confirmed`.
                - Unknown: the command is refused with `not_found` after 36 s, or later if a request that was published
                  earlier may still be in the queue.
                """))

    package let bookingGroup = TypedRoute(
        .command, RoutingKey.bookingGroup, BookingGroup.read, to: QueueName.intakeGroups, from: .airline,
        named: .init(queue: QueueName.intakeGroups, senders: .sellers, details: nil), problems: \.problems,
        documentation: .init(
            title: "Group booking", summary: "Book several requests together: either all of them or none.",
            details: """
                A typical group is a family on one flight. A single transaction checks the requests and takes the seats,
                in list order. If one request cannot be booked, all are rejected, and the other requests get the reason
                `group`. After that, each booking is priced, confirmed, published and cancelled individually, and its
                outcome includes the `group_id`. If `reply_to` is set, the reply is sent when all bookings have an
                outcome.

                Sending the same group again creates no further bookings, and returns the group's current state. The
                group is refused, and nothing is stored, if a `request_id` or the `group_id` is already in use or
                repeated (`request_id_reused`) or is unusable (`invalid_request`), or if there is an unknown field
                beside `requests`.
                """))

    package let bookingGroupCancel = TypedRoute(
        .command, RoutingKey.bookingGroupCancel, GroupCancel.read, to: QueueName.intakeAftersales,
        formerly: QueueName.intakeGroups,
        from: .airline,
        named: .init(
            queue: QueueName.intakeAftersales, senders: .sellers,
            details: "Other groups get `not_found`. `force` does not cancel a flown booking."),
        documentation: .init(
            title: "Group cancellation", summary: "Cancel all bookings of a group.",
            details: """
                A single transaction cancels each booking as `booking.cancel` would, including the replacements from
                `trip.exchange`. If the group was rejected, the command is refused with `not_confirmed`. If any booking
                has flown, the whole command is refused with `flight_departed`, unless it has `"force": true`.
                """))

    package let bookingChange = TypedRoute(
        .command, RoutingKey.bookingChange, BookingChange.read, to: QueueName.intakeAftersales, from: .airline,
        named: .init(
            queue: QueueName.intakeAftersales, senders: .sellers,
            details: "Other bookings get `not_found`. After departure, a new name also gets `flight_departed`."),
        documentation: .init(
            title: "Booking change", summary: "Correct a confirmed booking.",
            details: """
                The command changes the passenger's name, e-mail address, phone number, language or flight. The booking
                number, price, loyalty points and date of sale stay the same. A change to the current values succeeds,
                but publishes no event. An address that SMTP cannot carry, such as `ana@example,com`, is refused with
                `invalid_request`.

                The flight cannot be changed after departure. A new flight must have the same destination and, if both
                flights have an origin, the same origin. With a publisher's name in the key, the change is also refused
                with `sale_closed` after the new flight's `sale_ends_at`, and with `price_changed` if either flight has
                an amount of its own or from the tariff, and the new fare, tax and pet tax exceed the booking's.

                To change a field that affects the price, use `trip.exchange`. `passenger_age`, `destination`, `has_pet`
                and `has_promotion` are accepted here only if they equal the booking's values. The reply has
                `broken_trips` if a new flight puts the passenger's flights out of order. To change several bookings
                together, use `trip.change`.

                `revision` is tracked per field, so a delayed change still sets the fields that no newer change has set,
                and its reply lists the others in `ignored`. A field's stored revision with another value is refused
                with `invalid_request`. A change with the same `message_id` and contents as an applied change is a
                duplicate, regardless of its packaging: it has no effect, and the reply is `{"ok": true, "repeated":
                true}`. If a refused change is sent again with its `message_id`, it sets only the fields that no later
                change has set.
                """))

    package let bookingComment = TypedRoute(
        .command, RoutingKey.bookingComment, BookingComment.read, to: QueueName.intakeAftersales,
        from: .upstreamAndOperator,
        named: .init(
            queue: QueueName.intakeAftersales, senders: .sellersExceptClerks,
            details: "Other bookings get `not_found`."),
        documentation: .init(
            title: "Comment", summary: "Store a passenger's comment.",
            details: """
                The booking must be confirmed, or cancelled by the airline. A new comment replaces the booking's
                previous comment. A comment that is sent again with the same `message_id` does not replace a later
                comment: the reply contains `"superseded": true`.
                """))

    package let bookingRecord = TypedRoute(
        .command, RoutingKey.bookingRecord, { try BookingRecord.read($0) }, to: QueueName.intakeRecords,
        from: [.operator],
        named: .init(queue: QueueName.intakeRecords, senders: [.operator], details: nil), problems: \.problems,
        documentation: .init(
            title: "Backfilled booking", summary: "Backfill a booking that another system has confirmed.",
            details: """
                Operators use this command to give reports and forecasts historical data. The booking is stored once as
                confirmed, with the given amounts. The statistics count the booking and its candies on the day of
                `confirmed_at`. The customer counts as registered, but earns no loyalty points.

                The booking takes no seat, nobody is notified, and the destination need not be registered.
                `booking.cancel` only subtracts the booking from the statistics.
                """))

    package let destinationSet = TypedRoute(
        .command, RoutingKey.destinationSet, DestinationSet.read, to: QueueName.intakeChanges, from: [.operator],
        documentation: .init(
            title: "Destination", summary: "Register or change a destination.",
            details: """
                A new destination needs `base_fare`, `tax` and `pet_tax`. For a registered destination, an omitted field
                keeps its value. `time_zone` also applies to an origin of the same name. Every request that is accepted
                after the reply `{"ok": true}` uses the new fare and taxes. While the tariff has rules, that reply waits
                until pricing has priced the destination's flights.

                A command with the `message_id` and contents of one that was applied in the last 30 days has no effect,
                and the reply has `"repeated": true`. The reply has `"superseded": true`, and nothing changes, if
                `revision` is not greater than the stored revision, or if a refused command is sent again after a later
                command has set one of its fields. The stored revision with other values is refused with
                `invalid_request`.

                With `SAMPLE_DESTINATIONS=1` and `CURRENCY=COP`, a new database contains San Andrés, Cartagena,
                Bogotá, Medellín, Cali, Santa Marta and Leticia. Bookings to a destination whose name begins with
                `caramelo-test-` are counted only in reports for that destination.
                """))

    package let flightSchedule = TypedRoute(
        .command, RoutingKey.flightSchedule, FlightSchedule.read, to: QueueName.intakeChanges, from: [.operator],
        documentation: .init(
            title: "Flight", summary: "Register or change a flight.",
            details: """
                A new flight needs `destination`, `departs_at` and `seats`. For a registered flight, an omitted field
                keeps its value, and only `remove` removes a value. An omitted `arrives_at` moves by as much as the
                departure, and so does an omitted `sale_ends_at` that lies within the last day before the departure. The
                reply lists the groups whose flights the new times put out of order, in `broken_trips`.

                `message_id` and `revision` work as in `destination.set`. Every request that is accepted after the reply
                `{"ok": true}` uses the new values. While the tariff has rules, that reply waits until pricing has
                priced the flight. Until then, the flight keeps its former price, and a new flight is `sale_closed`.
                The command is refused in these cases:

                - `invalid_request`: a field is `null` in place of a stored value, or a new flight lacks a field.
                - `seats_below_taken`: the flight would have fewer seats than are taken or held.
                - `unknown_destination`: the destination is not registered.
                - `seats_taken`: the destination or the origin would be replaced or removed while seats are taken or
                  held. The letter case and accents of the origin can be corrected.
                - `flight_cancelled`: the flight was cancelled.
                - `flight_changed`: the flight's values are not those in `replaces`.
                - `flight_departed`: a flight with passengers would move by more than a day from the past to the future,
                  or the reverse. `"force": true` overrides this check.
                """))

    package let flightReschedule = TypedRoute(
        .command, RoutingKey.flightReschedule, FlightReschedule.read, to: QueueName.intakeChanges,
        from: .clerkAndOperator,
        documentation: .init(
            title: "New flight times", summary: "Change the times of a flight, as for a delay.",
            details: """
                The command works as `flight.schedule` does, and keeps its order with that command, but changes neither
                the route, the seats nor the amounts. An unregistered flight is refused with `unknown_flight`.
                """))

    package let flightCancel = TypedRoute(
        .command, RoutingKey.flightCancel, FlightCancel.read, to: QueueName.intakeAftersales, from: .clerkAndOperator,
        documentation: .init(
            title: "Flight cancellation", summary: "Cancel a flight.",
            details: """
                A single transaction moves the flight's bookings, in order of booking number, to the first flight in
                `move_to` that has seats for them and keeps their trip in order, or else to the first that has seats.
                Nobody is moved to a flight on which that passenger already has a seat; among namesakes, each seat
                counts for one. The remaining bookings are cancelled, or rejected if they are still pending;
                `trip.exchange` can replace them later. Each flight in `move_to` must have the same destination and, if
                both flights have an origin, the same origin.

                A group moves together or not at all, except to join a member who is on the new flight. A child under 12
                whose own group has no adult on the flight stays with all bookings under its e-mail address, unless
                there are more than nine. Otherwise separate orders move separately.

                Holds on the flight end. In the reply, `broken_trips` lists the groups with other flights that lose a
                seat, or whose new flight conflicts with another flight of the group.

                With `preview` or `dry_run`, the reply only reports what would happen. Repeating the command has no
                further effect. If the flight has departed, the command is refused with `flight_departed`, unless it
                contains `"force": true`.
                """))

    package let customerForget = TypedRoute(
        .command, RoutingKey.customerForget, CustomerForget.read, to: QueueName.intakeAftersales,
        from: .clerkAndOperator,
        documentation: .init(
            title: "Erasure of personal data", summary: "Erase a person's data (GDPR).",
            details: """
                The command erases names, e-mail addresses, phone numbers and comments from the person's bookings that
                have an outcome. Booking numbers, amounts and dates are kept, so the statistics do not change. If only a
                former address of a booking matches, only that address is erased.

                `request_ids` limits the erasure to some bookings of the address, and to those that they have replaced.
                If one of them does not have the address, the command is refused with `not_found`. Without `email`,
                these bookings are erased regardless of their addresses. A passenger's other bookings in the same trip
                are erased too if they have that passenger's former address.

                The dead letters that concern the erased bookings or contain the address are purged. The erasure is
                complete when the reply has arrived and these lists are empty:

                - `upcoming`: confirmed bookings whose flights have not departed. They and their dead letters stay.
                  With `"force": true` they are erased, and are listed for information only.
                - `pending`: bookings without an outcome. They stay; send a new command later.
                - `letters`: dead letters that stay, because they may also concern other people.
                - `related`: bookings of other trips that have an erased passenger's name and former address. If they
                  are the person's, erase them with `request_ids`.

                With `preview` or `dry_run`, the reply only reports what would happen. If no reply arrives, send the
                command again with the same `message_id`, because its dead letters may not have been purged.

                For 30 days, a command that is sent again with its `message_id` erases no further booking, and purges
                no later dead letter. A command with a new `message_id` also completes the address's earlier erasures.
                """))

    package let seatsHold = TypedRoute(
        .command, RoutingKey.seatsHold, SeatHold.read, to: QueueName.intakeHolds, from: .upstreamAndOperator,
        named: .init(
            queue: QueueName.intakeHolds, senders: .sellersExceptClerks, details: "The hold belongs to that publisher."),
        problems: \.problems,
        documentation: .init(
            title: "Seat hold", summary: "Hold seats and fares while a customer pays.",
            details: """
                The seats are held on all of the flights or on none. A request of the same publisher with this `hold_id`
                takes one held seat at the held amounts. Unused seats are free again at `expires_at`.

                If the hold has expired, was released or is used up, a request needs a free seat. The request is
                rejected with `price_changed` if it would cost more than the hold, unless its `expected_total` accepts
                the new price. A hold is remembered for a day after its end; a request that names an unknown hold needs
                `expected_total`.

                A hold is refused with `unknown_flight`, `flight_cancelled`, `flight_departed`, `sale_closed` or
                `flight_full`, or with `too_many_holds` if the publisher would hold more than `HOLD_MAX_SEATS` seats.

                For at least a day, the same hold gets the same reply, even if the reply was a refusal, and holds
                nothing more. A new attempt therefore needs a new `hold_id`. Other contents under a known `hold_id` are
                refused with `request_id_reused`.
                """))

    package let seatsRelease = TypedRoute(
        .command, RoutingKey.seatsRelease, SeatRelease.read, to: QueueName.intakeHolds, from: .upstreamAndOperator,
        named: .init(
            queue: QueueName.intakeHolds, senders: .sellersExceptClerks,
            details: "Other publishers' holds are not affected."),
        documentation: .init(
            title: "Seat release", summary: "Release the unused seats of a hold.",
            details: """
                The reply is `{"ok": true}` even if the hold is unknown or has expired. A release also applies to a hold
                that it has overtaken: that hold is refused with `request_id_reused`.
                """))

    package let bookingResend = TypedRoute(
        .command, RoutingKey.bookingResend, BookingResend.read, to: QueueName.intakeAftersales,
        formerly: QueueName.intakeMails,
        from: .clerkAndOperator,
        documentation: .init(
            title: "Resend request", summary: "Send a booking's mail again.",
            details: """
                The mail shows the current state of the booking and of its trip, and goes to the booking's current
                address. The command also works for cancelled and rejected bookings, and waits for the outcome of a
                pending booking. The reply `{"ok": true}` means that the mail is queued; `query.history` shows whether
                it was sent. For 30 days, a command that is sent again with its `message_id` causes no further mail.
                """))
}
