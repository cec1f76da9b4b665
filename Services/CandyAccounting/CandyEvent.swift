import CarameloContract
import CarameloRuntime

/// A decoded message from the queue ``QueueName/candyConfirmed``.
enum CandyEvent: Sendable {
    case outcome(BookingOutcome)
    /// The outcome for a passenger who is too old for candies. This applies to five out of six passengers, so these
    /// outcomes are not fully decoded.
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
