import CarameloContract
import CarameloRuntime

/// `booking.comment`: keeps what a passenger writes about a booking.
struct BookingCommentCommand: BookingCommand {
    static let route = RouteTable.routes.bookingComment
    let received: Received<BookingComment>

    var footprint: Footprint { Footprint(changes: [.booking(message.requestID)], seats: .untouched) }

    var edits: [Edit] { [Edit(message, in: delivery)] }

    func decide(on bookings: [Booking], in work: inout UnitOfWork) throws(Obstacle) -> Decision {
        let booking = bookings[0]
        try work.state.allow([.comment], on: booking, by: received.publisher)
        guard work.editLog[booking].superseded.isEmpty else {
            return Decision(reply: .superseded.ignoring(received.ignored))
        }
        return Decision(reply: done, comments: [(booking, message)])
    }
}
