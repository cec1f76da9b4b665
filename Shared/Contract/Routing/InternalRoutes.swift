/// The section of ``RouteTable`` for the messages that only the services send to each other.
package struct InternalRoutes: Sendable {
    package let quoteFared = TypedRoute(
        .query, RoutingKey.quoteFared, QuoteFared.decodeInRange, to: QueueName.pricingQuotes,
        documentation: .init(
            title: "Quote with its fare",
            summary: "From booking-intake to pricing: a quote without a flight, with the fare and taxes to apply."))

    package let customerForgotten = TypedRoute(
        .command, RoutingKey.customerForgotten, CustomerForgotten.read, to: QueueName.deadLetterOperations,
        documentation: .init(
            title: "Personal data erased",
            summary: "From booking-intake to dead-letter: purge the person's letters and reply to `customer.forget`."))

    package let erasureCompleted = TypedRoute(
        .command, RoutingKey.erasureCompleted, ErasureCompleted.decodeInRange, to: QueueName.intakeMails,
        documentation: .init(
            title: "Erasure completed",
            summary: "From dead-letter to booking-intake: none of the person's dead letters remains."))

    package let mailRequested = TypedRoute(
        .command, RoutingKey.mailRequested, MailRequest.decodeInRange, to: QueueName.notifierResends,
        documentation: .init(
            title: "Mail requested", summary: "From booking-intake to notifier: send a booking's mail again."))

    package let mailReported = TypedRoute(
        .command, RoutingKey.mailReported, MailReports.decodeInRange, to: QueueName.intakeMails,
        documentation: .init(
            title: "Mails reported",
            summary: "From notifier to booking-intake: the delivery results of mails, for the booking history."))

    package let eventRefused = TypedRoute(
        .command, RoutingKey.eventRefused, RefusedEvent.decodeInRange, to: QueueName.intakeRefused,
        documentation: .init(
            title: "Event refused",
            summary: "From any service to booking-intake: an event that a listener's queue has refused."))

    package let figuresSettled = TypedRoute(
        .command, RoutingKey.figuresSettled, FiguresCheckpoint.decodeInRange, to: QueueName.candyCheckpoints,
        QueueName.statsCheckpoints,
        documentation: .init(
            title: "Settled bookings",
            summary: "From booking-intake to stats and candy-accounting: the number of bookings with an outcome."))

    package let figuresCheckpoint = TypedRoute(
        .command, RoutingKey.figuresCheckpoint, FiguresCheckpoint.decodeInRange, to: QueueName.statsCheckpoints,
        documentation: .init(
            title: "Checkpoint",
            summary: "From candy-accounting to stats: `figures.settled` with the age limit for candies."))

    package let figuresReplay = TypedRoute(
        .command, RoutingKey.figuresReplay, RebuildRequest.read, to: QueueName.intakeReplays,
        documentation: .init(
            title: "Rebuild request",
            summary: "From stats to booking-intake: replay bookings to rebuild the statistics.",
            details: "booking-intake also publishes this message to itself, to continue with the remaining parts."))

    package let bookingReplayed = TypedRoute(
        .command, RoutingKey.bookingReplayed, RebuildBookings.read, to: QueueName.statsSettled,
        QueueName.candyConfirmed,
        documentation: .init(
            title: "Bookings replayed",
            summary: "From booking-intake to stats and candy-accounting: outcomes for rebuilding the statistics."))

    package let candyReplayed = TypedRoute(
        .command, RoutingKey.candyReplayed, RebuildCandies.read, to: QueueName.statsSettled,
        documentation: .init(
            title: "Candies replayed", summary: "From candy-accounting to stats: candies for rebuilding the statistics."
        ))
}
