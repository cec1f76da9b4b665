/// The section of ``RouteTable`` for the events.
package struct EventRoutes: Sendable {
    package let bookingAccepted = TypedRoute(
        .event, RoutingKey.bookingAccepted, decoder(BookingAccepted.self), to: QueueName.pricingAccepted,
        documentation: .init(
            title: "Booking accepted", summary: "A request was stored and is pending.",
            details: "This event is not published for a request that is rejected immediately.",
            publisher: "booking-intake"))

    package let bookingPriced = TypedRoute(
        .event, RoutingKey.bookingPriced, decoder(BookingPriced.self), to: QueueName.intakePriced,
        documentation: .init(
            title: "Booking priced", summary: "An accepted request was priced.",
            publisher: "pricing"))

    package let bookingConfirmed = TypedRoute(
        .event, RoutingKey.bookingConfirmed, decoder(BookingOutcome.self), to: QueueName.candyConfirmed,
        QueueName.statsSettled,
        QueueName.notifierSettled,
        documentation: .init(
            title: "Booking confirmed", summary: "A booking was confirmed.",
            details: "This event is the final outcome of the request.",
            publisher: "booking-intake", exchange: Exchange.bookingNotifications))

    package let bookingRejected = TypedRoute(
        .event, RoutingKey.bookingRejected, decoder(BookingOutcome.self), to: QueueName.statsSettled,
        QueueName.notifierSettled,
        documentation: .init(
            title: "Booking rejected", summary: "A request was rejected.",
            details: "This event is the final outcome of the request.",
            publisher: "booking-intake", exchange: Exchange.bookingNotifications))

    package let bookingCancelled = TypedRoute(
        .event, RoutingKey.bookingCancelled, decoder(BookingOutcome.self), to: QueueName.statsSettled,
        QueueName.notifierSettled,
        documentation: .init(
            title: "Booking cancelled", summary: "A confirmed booking was cancelled.",
            publisher: "booking-intake", exchange: Exchange.bookingNotifications))

    package let bookingChanged = TypedRoute(
        .event, RoutingKey.bookingChanged, decoder(BookingChanged.self), to: QueueName.notifierChanged,
        documentation: .init(
            title: "Booking changed",
            summary: "The passenger's details, the flight or the flight's times of a confirmed booking changed.",
            details: "A booking can change any number of times. A new origin alone publishes no event.",
            publisher: "booking-intake", exchange: Exchange.bookingNotifications))

    package let bookingRecorded = TypedRoute(
        .event, RoutingKey.bookingRecorded, decoder(BookingOutcome.self), to: QueueName.candyConfirmed,
        QueueName.statsSettled,
        documentation: .init(
            title: "Booking recorded",
            summary: "A booking from another system was backfilled, or such a booking was cancelled.",
            publisher: "booking-intake"))

    package let candyAccounted = TypedRoute(
        .event, RoutingKey.candyAccounted, decoder(CandyAccounted.self), to: QueueName.statsSettled,
        documentation: .init(
            title: "Candies accounted", summary: "Candies were allocated to a confirmed booking.",
            details: "Only passengers younger than `CANDY_MAX_AGE` (by default 12) get candies.",
            publisher: "candy-accounting"))

    package let customerRegistered = TypedRoute(
        .event, RoutingKey.customerRegistered, decoder(CustomerRegistered.self), to: QueueName.notifierSettled,
        documentation: .init(
            title: "Customer registered", summary: "The first booking for an e-mail address was confirmed.",
            publisher: "booking-intake", exchange: Exchange.customerEvents))

    package let loyaltyAwarded = TypedRoute(
        .event, RoutingKey.loyaltyAwarded, decoder(LoyaltyAwarded.self),
        documentation: .init(
            title: "Loyalty points awarded", summary: "A confirmed booking earned loyalty points.",
            publisher: "booking-intake"))

    package let letterGroupOpened = TypedRoute(
        .event, RoutingKey.letterGroupOpened, decoder(LetterGroupOpened.self),
        documentation: .init(
            title: "Dead letter group opened",
            summary: "A dead letter arrived with a kind of error that no other unresolved letter has.",
            details: "The event is published at least once. Use it to alert operators.",
            publisher: "dead-letter"))
}

private func decoder<Message: Event>(_ type: Message.Type) -> @Sendable ([UInt8]) throws -> Message {
    { try JSON.decode(type, from: $0) }
}
