import CarameloContract
import CarameloRuntime

/// A message from ``QueueName/candies``.
enum CandyEvent: Sendable {
    case outcome(BookingOutcome)
    /// The outcome of a passenger who is too old for candies. Five of six are, so their outcomes are not decoded.
    case tooOld
    case rebuild(RebuildBookings)

    init(_ delivery: Delivery, maximumAge: Int) throws {
        if delivery.routingKey == RoutingKey.bookingReplayed {
            self = .rebuild(try RebuildBookings.read(delivery.body))
        } else if let age = try JSON.object(delivery.body)["passenger_age"]?.integer, age >= maximumAge {
            self = .tooOld
        } else {
            self = .outcome(try BookingOutcome(bodyOf: delivery))
        }
    }
}
