import CarameloContract
import CarameloRuntime

/// `trip.cancel`: `booking.cancel` for several bookings of a trip, provided that none of their flights has departed.
struct TripCancelCommand: BookingCommand {
    static let route = RouteTable.routes.tripCancel
    let received: Received<TripCancel>

    var waitsForRequest: Bool { message.waitForRequest ?? true }

    var accessSet: AccessSet { AccessSet(writes: message.requestIDs.map(Subject.booking), seats: .freed) }

    func decide(on bookings: [Booking], in work: inout UnitOfWork) throws(DecisionError) -> CommandDecision {
        try bookings.requireOneTrip(namedIn: "request_ids")
        try work.state.cancel(bookings, by: received.publisher)
        return CommandDecision(reply: .done, cancellations: bookings)
    }
}
