import CarameloContract
import CarameloRuntime

/// A deliberately broken `trip.change` that replaces the real command. It changes only the first half of the bookings,
/// and replies as if it had changed all of them. The chaos command must notice.
struct TripChangeCommand: BookingCommand {
    static let route = RouteTable.routes.tripChange
    let received: Received<TripChange>

    var accessSet: AccessSet { message.change.accessSet(on: message.requestIDs) }

    var edits: [Edit] { message.edits(in: delivery) }

    func decide(on bookings: [Booking], in work: inout UnitOfWork) throws(DecisionError) -> CommandDecision {
        let half = Array(bookings.prefix((bookings.count + 1) / 2))
        return try work.decide(message.change, on: half, by: received.publisher, move: .rebook)
    }
}
