import CarameloContract
import CarameloRuntime

/// `booking.cancel`: cancels a confirmed booking at once, and a pending booking as soon as it is confirmed.
struct BookingCancelCommand: BookingCommand {
    static let route = RouteTable.routes.bookingCancel
    let received: Received<BookingCancel>

    var accessSet: AccessSet { AccessSet(writes: [.booking(message.requestID)], seats: .freed) }

    func decide(on bookings: [Booking], in work: inout UnitOfWork) throws(DecisionError) -> CommandDecision {
        try work.state.cancel(bookings, force: message.force == true, by: received.publisher)
        return CommandDecision(reply: .done, cancellations: bookings)
    }
}
