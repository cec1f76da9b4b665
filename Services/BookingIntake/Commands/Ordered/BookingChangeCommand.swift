import CarameloContract
import CarameloRuntime

/// `booking.change`: corrects the passenger's details or the flight of a confirmed booking.
struct BookingChangeCommand: BookingCommand {
    static let route = RouteTable.routes.bookingChange
    let received: Received<BookingChange>

    var footprint: Footprint {
        Footprint(
            changes: [.booking(message.requestID)], reads: message.email.map { [.person(email: $0)] } ?? [],
            seats: message.flightID.map(Footprint.Seats.moved) ?? .untouched)
    }

    var edits: [Edit] { [Edit(message, in: delivery)] }

    func decide(on bookings: [Booking], in work: inout UnitOfWork) throws(Obstacle) -> Decision {
        let booking = bookings[0]
        var ignored = received.ignored
        if !ignored.isEmpty, let row = work.rows[booking.requestID] {
            ignored = BookingChange.differences(among: ignored, in: received.contents, from: row.current)
        }
        let earlier = work.editLog[booking]
        if earlier.isApplied { return Decision(reply: .repeated.ignoring(ignored)) }
        guard let change = try work.state.change(booking, as: message, after: earlier, by: received.publisher) else {
            return Decision(reply: .superseded.ignoring(ignored))
        }
        return Decision(reply: .done.ignoring(ignored + change.outdated), changes: [change])
    }
}
