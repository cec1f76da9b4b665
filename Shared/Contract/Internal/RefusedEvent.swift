/// The message `event.refused`, with which any service hands booking-intake an event that a listener's queue has
/// refused. booking-intake publishes the event again later.
package struct RefusedEvent: Codable, Sendable, Equatable, RangeChecked {
    /// The exchange to which listeners bind for the event.
    package let exchange: String
    package let routingKey: String
    package let eventID: String
    /// The event's AMQP properties, in Base64.
    package let properties: String
    /// The event's JSON.
    package let body: String

    package init(exchange: String, routingKey: String, eventID: String, properties: String, body: String) {
        self.exchange = exchange
        self.routingKey = routingKey
        self.eventID = eventID
        self.properties = properties
        self.body = body
    }

    var isInRange: Bool {
        isForListeners && [routingKey, eventID].allSatisfy { Text.fits($0, 1...255) && $0.utf8.count <= 255 }
            && [properties, body].allSatisfy { Text.fits($0, 1...Contract.maximumBodySize) }
    }

    /// Whether the exchange and the key are those of an event. Without this check, a sender could make booking-intake
    /// publish a command on its behalf.
    private var isForListeners: Bool {
        if exchange == Exchange.bookingOutcomes { return routingKey.split(separator: ".").count == 2 }
        return [Exchange.bookings, Exchange.bookingNotifications, Exchange.customerEvents].contains(exchange)
            && RouteTable.find(routingKey)?.route.kind == .event
    }

    private enum CodingKeys: String, CodingKey {
        case exchange, properties, body
        case routingKey = "routing_key"
        case eventID = "event_id"
    }
}
