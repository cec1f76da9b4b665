import CarameloContract
import CarameloRuntime

/// `booking.change`: corrects the passenger's details or the flight of a confirmed booking.
struct BookingChangeCommand: BookingCommand {
    static let route = RouteTable.routes.bookingChange
    let received: Received<BookingChange>

    var accessSet: AccessSet { message.accessSet(on: [message.requestID]) }

    var edits: [Edit] {
        [message.edit(of: message.requestID, in: delivery, identifiedBy: JSON.encode(message))]
    }

    func decide(on bookings: [Booking], in work: inout UnitOfWork) throws(DecisionError) -> CommandDecision {
        try work.decide(message, on: bookings, by: received.publisher)
    }
}

extension BookingChange {
    /// The edit that this change makes to one booking.
    fileprivate func edit(of requestID: String, in delivery: Delivery, identifiedBy contents: [UInt8]) -> Edit {
        Edit(
            delivery: delivery, subject: requestID, fields: PassengerDetails(self).fields.map(\.name),
            identity: delivery.identity(with: contents), revision: revision, email: email)
    }

    /// The access set of this change when it is applied to the given bookings.
    func accessSet(on requestIDs: [String]) -> AccessSet {
        AccessSet(
            writes: requestIDs.map(Subject.booking), reads: email.map { [.person(email: $0)] } ?? [],
            seats: flightID.map(AccessSet.Seats.moved) ?? .untouched)
    }
}

extension TripChange {
    /// One edit for each booking. Each identity depends on all bookings and new values.
    func edits(in delivery: Delivery) -> [Edit] {
        var trip = self
        trip.waitForRequest = nil
        let contents = String(ContentHash(of: [JSON.encode(trip)]).bits, radix: 16)
        return requestIDs.map { change.edit(of: $0, in: delivery, identifiedBy: Array("\(contents) \($0)".utf8)) }
    }
}

extension UnitOfWork {
    /// Decides the same change for each booking, unless the command is a duplicate.
    /// - Parameter move: the action that a booking's state must allow for a change of the flight.
    mutating func decide(
        _ change: BookingChange, on bookings: [Booking], by publisher: String?,
        move: BookingState.Action = .changeFlight
    ) throws(DecisionError) -> CommandDecision {
        if bookings.contains(where: { editLog[$0.requestID].isApplied }) { return CommandDecision(reply: .repeated) }
        let edited = bookings.map { ($0, editLog[$0.requestID]) }
        let changes = try state.change(edited, as: change, by: publisher, move: move)
        let fields = PassengerDetails(change).fields.map(\.name)
        var reply = changes.isEmpty && !fields.isEmpty ? CommandReply.superseded : .done
        if !changes.isEmpty {
            // If a booking has no change, later commands have already set all of the command's fields for that booking.
            let outdated = changes.count < bookings.count ? fields : changes.flatMap(\.outdated)
            reply.ignored = outdated.isEmpty ? nil : Set(outdated).sorted()
        }
        return CommandDecision(reply: reply, changes: changes)
    }
}
