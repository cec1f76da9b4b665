import CarameloContract
import CarameloRuntime

/// `booking.group_cancel`: cancels all members of a group, or none.
struct GroupCancelCommand: BookingCommand {
    static let route = RouteTable.routes.bookingGroupCancel
    let received: Received<GroupCancel>

    var footprint: Footprint { Footprint(changes: [.group(message.groupID)], seats: .freed) }

    func decide(on bookings: [Booking], in work: inout UnitOfWork) throws(Obstacle) -> Decision {
        try work.state.cancel(group: bookings, by: received.publisher)
        return Decision(reply: done, cancellations: bookings)
    }
}
