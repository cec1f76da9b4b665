/// The section of ``RouteTable`` for the commands that other programs send.
package struct CommandRoutes: Sendable {
    package let bookingRequest = TypedRoute(
        .command, RoutingKey.bookingRequest, BookingRequest.read, to: QueueName.requests, from: .everybody,
        problems: \.problems,
        documentation: .init(
            title: "Booking request", summary: "Request a booking.",
            details: """
                Stored once by its `request_id`, priced, then confirmed or rejected. With `reply_to` the final outcome
                comes there, too; there is no reply while it is pending, except to a duplicate (its `status` is then
                `pending`). Without a usable `request_id` there is no outcome: it is a dead letter, and the reply is
                `invalid_request`. Another request under a known id is answered `request_id_reused`; without `reply_to`
                it is a dead letter. A duplicate may have another `expires_at`. The reasons of a rejection, of which the
                first that applies is given:

                | reason | the request |
                |---|---|
                | `invalid_request` | breaks a rule of the schema; `problems` says what is wrong, and these fields are left out |
                | `expired` | came after its `expires_at` |
                | `unknown_destination` | names a destination that is not registered |
                | `unknown_flight` | names a flight that is not scheduled |
                | `flight_cancelled` | names a flight that was cancelled |
                | `wrong_destination` | names a flight that goes elsewhere |
                | `flight_departed` | names a flight that has departed |
                | `flight_full` | names a flight without a free seat |
                | `group` | is of a group in which another one can't be booked |
                """))

    // A cancellation shares the queue of the request that it cancels, so that it cannot overtake the request.
    package let bookingCancel = TypedRoute(
        .command, RoutingKey.bookingCancel, BookingCancel.read, to: QueueName.requests, from: .upstreamAndOperator,
        named: .init(
            queue: QueueName.aftersales, senders: .everybody,
            details: "A booking of others is `not_found`. After the departure it is refused with `flight_departed`."),
        documentation: .init(
            title: "Cancellation", summary: "Cancel a booking.",
            details: """
                - Confirmed: cancelled; its seat is free again, and the statistics lose exactly what it had added.
                - Pending: remembered, and cancelled as soon as it is confirmed; the reply is `{"ok": true}`.
                - Cancelled already: `{"ok": true}`.
                - Rejected: `not_confirmed`.
                - Unknown: `not_found` after 36 s, or later if a request that was published before it may still be
                  waiting.
                """))

    package let bookingGroup = TypedRoute(
        .command, RoutingKey.bookingGroup, BookingGroup.read, to: QueueName.groups, from: .everybody,
        documentation: .init(
            title: "Group", summary: "Book all of several requests, or none.",
            details: """
                Such as a family on one flight. One transaction decides and takes the seats, in the order of the list.
                If one can't be booked, all are rejected, the others with the reason `group`. From then on its bookings
                are priced, confirmed, published and cancelled singly, each with `group_id` in its outcome. With
                `reply_to` the reply comes when all are decided.

                The same group again books nothing more, and gets the group as it then is. A known or repeated
                `request_id` or `group_id` (`request_id_reused`) or an unusable one (`invalid_request`) refuses the
                group, and nothing is stored. A refused group without `reply_to` goes to dead letters.
                """))

    package let bookingGroupCancel = TypedRoute(
        .command, RoutingKey.bookingGroupCancel, GroupCancel.read, to: QueueName.groups, from: .upstreamAndOperator,
        named: .init(
            queue: QueueName.aftersales, senders: .everybody,
            details: "A booking of others is `not_found`. After the departure it is refused with `flight_departed`."),
        documentation: .init(
            title: "Cancellation of a group", summary: "Cancel all bookings of a group.",
            details: "In one transaction, each as by `booking.cancel`. `not_confirmed` if the group was rejected."))

    package let bookingChange = TypedRoute(
        .command, RoutingKey.bookingChange, BookingChange.read, to: QueueName.aftersales, from: .upstreamAndOperator,
        named: .init(
            queue: QueueName.aftersales, senders: .everybody,
            details: """
                A booking of others is `not_found`. After the departure another name is refused with `flight_departed`,
                too.
                """),
        documentation: .init(
            title: "Change of a booking", summary: "Correct a confirmed booking.",
            details: """
                The name, the address, or the flight, which must go to the same destination. Number, price, points and
                day of sale stay. A change to the present values is ok, and publishes no event. Whatever would cost
                something else is cancelled and booked anew: such fields are named in `ignored` where they differ from
                the booking's. A booking that has flown gets no other flight. A new address that SMTP can't carry, such
                as `ana@example,com`, is refused with `invalid_request`.

                `revision` counts for each field by itself, so a late change still sets what no later one has set. A
                change with the `message_id` and the contents of one that has taken effect, however it is packed, is
                answered `{"ok": true, "repeated": true}` and does nothing. A refused change that is sent again under
                its `message_id` sets only the fields that no later change has set.
                """))

    package let bookingComment = TypedRoute(
        .command, RoutingKey.bookingComment, BookingComment.read, to: QueueName.aftersales, from: .upstreamAndOperator,
        named: .init(
            queue: QueueName.aftersales, senders: .everybody,
            details: "A booking of others is `not_found`."),
        documentation: .init(
            title: "Comment", summary: "Keep what a passenger writes.",
            details: """
                About a confirmed booking, or one that the airline has cancelled. The latest text for each booking
                counts. A comment that is sent again under its `message_id` does not replace a later comment: the reply
                has `"superseded": true`.
                """))

    package let bookingRecord = TypedRoute(
        .command, RoutingKey.bookingRecord, { try BookingRecord.read($0) }, to: QueueName.records, from: [.operator],
        documentation: .init(
            title: "Record of a booking", summary: "Backfill a booking that another system has confirmed.",
            details: """
                For operators, so that reports and forecasts begin with history. It is stored once as confirmed, with
                these amounts, and counted on the day of `confirmed_at`, candies included. Its customer counts as
                registered, without points. It takes no seat, nobody is notified, and its destination need not be
                registered. `booking.cancel` takes back its statistics only. An invalid one without `reply_to` goes to
                dead letters.
                """))

    package let destinationSet = TypedRoute(
        .command, RoutingKey.destinationSet, DestinationSet.read, to: QueueName.changes, from: [.operator],
        documentation: .init(
            title: "Destination", summary: "Register or change a destination.",
            details: """
                If `revision` is not greater than the stored one, nothing changes, and the reply is `{"ok": true,
                "superseded": true}`; without `revision` a redelivered older change can win. After `{"ok": true}` every
                later acceptance uses the new fare and taxes. Without `reply_to`, an invalid command goes to dead
                letters, and so does the stored revision with other values (`revision_reused`).

                A new database has San Andrés, Cartagena, Bogotá, Medellín, Cali, Santa Marta and Leticia.

                Bookings to one whose name begins with `caramelo-test-` count only in the reports of that destination.
                """))

    package let flightSchedule = TypedRoute(
        .command, RoutingKey.flightSchedule, FlightSchedule.read, to: QueueName.changes, from: [.operator],
        documentation: .init(
            title: "Flight", summary: "Register or change a flight.",
            details: """
                `revision` as in `destination.set`. Fewer seats than are taken is `seats_below_taken`, a destination
                that is not registered `unknown_destination`, and another destination while seats are taken
                `seats_taken`, so that nobody is flown to another place than they booked. After `{"ok": true}` every
                later acceptance uses the new values. An invalid one without `reply_to` goes to dead letters.

                Moving a flight with passengers by more than a day from the past to the future, or back, is refused with
                `flight_departed`, unless the command has `"force": true`.
                """))

    package let flightCancel = TypedRoute(
        .command, RoutingKey.flightCancel, FlightCancel.read, to: QueueName.aftersales, from: [.operator],
        documentation: .init(
            title: "End of a flight", summary: "Cancel a flight.",
            details: """
                For operators. In one transaction its bookings move to `move_to` as far as that has seats, in the order
                of their numbers, groups together or not at all; all others are cancelled, and undecided ones rejected.
                Up to nine bookings under one e-mail address stay together like a group where one of them is a child's.
                With `preview` or `dry_run` the reply says what would happen. The same command again moves and cancels
                nothing. A flight that has left is refused with `flight_departed`, unless the command has `"force":
                true`.
                """))

    package let customerForget = TypedRoute(
        .command, RoutingKey.customerForget, CustomerForget.read, to: QueueName.aftersales, from: [.operator],
        documentation: .init(
            title: "Erasure of a person", summary: "Erase a person's data (GDPR).",
            details: """
                For operators. Names, addresses and comments of the decided bookings are erased. Numbers, amounts and
                dates stay, so the statistics don't change. `letters` lists the dead letters that are about these
                bookings or have the address; an operator decides about them.

                Where only a former address of a booking matches, only that address is erased. `upcoming` lists the
                erased bookings whose flights are still to come, and `pending` the undecided ones, which stay. With
                `preview` or `dry_run` the reply says what would happen.
                """))

    package let bookingResend = TypedRoute(
        .command, RoutingKey.bookingResend, BookingResend.read, to: QueueName.mails, from: [.operator],
        documentation: .init(
            title: "Request for a mail", summary: "Mail a booking again.",
            details: """
                For operators. The mail shows the booking as it is now, and goes to its present address. `{"ok": true}`
                means that the mail is on its way; `query.history` tells what has become of it. Cancelled and rejected
                bookings get their mail, too.
                """))
}
