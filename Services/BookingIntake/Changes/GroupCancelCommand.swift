import CarameloContract
import CarameloRuntime

/// `booking.group_cancel`: cancels all members of a group, or none.
struct GroupCancelCommand: BookingCommand {
    static let route = RouteTable.routes.bookingGroupCancel
    let received: Received<GroupCancel>

    var accessSet: AccessSet { AccessSet(writes: [.group(message.groupID)], seats: .freed) }

    func decide(on bookings: [Booking], in work: inout UnitOfWork) throws(DecisionError) -> CommandDecision {
        try work.state.cancel(group: bookings, force: message.force == true, by: received.publisher)
        return CommandDecision(reply: .done, cancellations: bookings)
    }
}
