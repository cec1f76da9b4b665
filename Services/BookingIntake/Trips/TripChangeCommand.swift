import CarameloContract
import CarameloRuntime

/// `trip.change`: `booking.change` for several bookings of a trip.
struct TripChangeCommand: BookingCommand {
    static let route = RouteTable.routes.tripChange
    let received: Received<TripChange>

    var waitsForRequest: Bool { message.waitForRequest ?? true }

    var accessSet: AccessSet { message.change.accessSet(on: message.requestIDs) }

    var edits: [Edit] { message.edits(in: delivery) }

    func decide(on bookings: [Booking], in work: inout UnitOfWork) throws(DecisionError) -> CommandDecision {
        try bookings.requireOneTrip(namedIn: "request_ids")
        return try work.decide(
            message.change, on: bookings, by: received.publisher, move: .rebook)
    }
}
