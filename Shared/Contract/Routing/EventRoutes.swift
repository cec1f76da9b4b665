/// The section of ``RouteTable`` for the events.
package struct EventRoutes: Sendable {
    package let bookingAccepted = TypedRoute(
        .event, RoutingKey.bookingAccepted, decoder(BookingAccepted.self), to: QueueName.accepted,
        documentation: .init(
            title: "Booking accepted", summary: "A request is stored and pending.",
            details: "Not for a request that is rejected at once.",
            publisher: "booking-intake"))

    package let bookingPriced = TypedRoute(
        .event, RoutingKey.bookingPriced, decoder(BookingPriced.self), to: QueueName.prices,
        documentation: .init(
            title: "Booking priced", summary: "An accepted request has its price.",
            publisher: "pricing"))

    package let bookingConfirmed = TypedRoute(
        .event, RoutingKey.bookingConfirmed, decoder(BookingOutcome.self), to: QueueName.candies, QueueName.figures,
        QueueName.notifications,
        documentation: .init(
            title: "Booking confirmed", summary: "A booking is confirmed.",
            publisher: "booking-intake", exchange: Exchange.bookingNotifications))

    package let bookingRejected = TypedRoute(
        .event, RoutingKey.bookingRejected, decoder(BookingOutcome.self), to: QueueName.figures,
        QueueName.notifications,
        documentation: .init(
            title: "Booking rejected", summary: "A request is rejected.",
            publisher: "booking-intake", exchange: Exchange.bookingNotifications))

    package let bookingCancelled = TypedRoute(
        .event, RoutingKey.bookingCancelled, decoder(BookingOutcome.self), to: QueueName.figures,
        QueueName.notifications,
        documentation: .init(
            title: "Booking cancelled", summary: "A confirmed booking is cancelled.",
            publisher: "booking-intake", exchange: Exchange.bookingNotifications))

    package let bookingChanged = TypedRoute(
        .event, RoutingKey.bookingChanged, decoder(BookingChanged.self), to: QueueName.changedBookings,
        documentation: .init(
            title: "Booking changed", summary: "A confirmed booking has another name, address, flight or departure.",
            publisher: "booking-intake", exchange: Exchange.bookingNotifications))

    package let bookingRecorded = TypedRoute(
        .event, RoutingKey.bookingRecorded, decoder(BookingOutcome.self), to: QueueName.candies, QueueName.figures,
        documentation: .init(
            title: "Booking recorded",
            summary: "A booking was brought in from another system, or cancelled after that.",
            publisher: "booking-intake"))

    package let candyAccounted = TypedRoute(
        .event, RoutingKey.candyAccounted, decoder(CandyAccounted.self), to: QueueName.figures,
        documentation: .init(
            title: "Candies accounted", summary: "A confirmed booking gets candies.",
            details: "For passengers younger than `CANDY_MAX_AGE` (12).",
            publisher: "candy-accounting"))

    package let customerRegistered = TypedRoute(
        .event, RoutingKey.customerRegistered, decoder(CustomerRegistered.self), to: QueueName.notifications,
        documentation: .init(
            title: "Customer registered", summary: "An e-mail address has its first confirmed booking.",
            publisher: "booking-intake", exchange: Exchange.customerEvents))

    package let loyaltyAwarded = TypedRoute(
        .event, RoutingKey.loyaltyAwarded, decoder(LoyaltyAwarded.self),
        documentation: .init(
            title: "Loyalty points awarded", summary: "A confirmed booking brings points.",
            publisher: "booking-intake"))

    package let letterGroupOpened = TypedRoute(
        .event, RoutingKey.letterGroupOpened, decoder(LetterGroupOpened.self),
        documentation: .init(
            title: "Dead letters of a new kind", summary: "Dead letters of a new kind came.",
            details: "Use it to alert people.",
            publisher: "dead-letter"))
}

private func decoder<Message: Event>(_ type: Message.Type) -> @Sendable ([UInt8]) throws -> Message {
    { try JSON.decode(type, from: $0) }
}
