import CarameloContract
import CarameloPostgres
import CarameloRuntime

/// A change that is allowed, and not stored yet.
struct Amendment {
    let command: Received<BookingChange>
    /// As it is before the change.
    let booking: StoredBooking
    /// The command without its outdated fields.
    let change: BookingChange
    /// As they are after the change; `nil` if it has no revision.
    let revisions: Revisions?
    let keys: ChangeKeys
    /// The values that it replaces.
    let before: BookingChanged.Before
    let reply: CommandReply
}

/// What is stored about the changes before some commands, which are about different bookings.
struct EarlierChanges {
    /// By the commands' numbers.
    fileprivate let keys: [Int: ChangeKeys]
    /// By booking number, where a command has a revision.
    fileprivate let revisions: [Int: Revisions]

    init(
        than commands: [Received<BookingChange>], _ locked: LockedBookings, on connection: isolated PostgresConnection
    ) throws(PostgresError) {
        keys = try connection.keys(of: commands.filter { locked[$0.message.requestID] != nil })
        let revised = commands.filter { $0.message.revision != nil }
        revisions = try connection.revisions(of: revised.compactMap { locked[$0.message.requestID] })
    }
}

extension LockedBookings {
    /// `booking.change`: corrects the passenger's details or the flight of a confirmed booking. It moves the seat.
    /// - Parameter superseded: the fields that later changes have set since an earlier copy was refused.
    /// - Returns: `nil` if no such request is stored.
    mutating func decide(
        _ command: Received<BookingChange>, after earlier: EarlierChanges, superseded: [RepeatableCommands.Field]
    ) -> Decision? {
        guard let booking = self[command.message.requestID], let keys = earlier.keys[command.delivery.id] else {
            return nil
        }
        guard booking.isVisible(to: command.publisher) else {
            return .ends(.reply(.notFound(.booking(booking.requestID))))
        }
        let ignored = BookingChange.differences(among: command.ignored, in: command.contents, from: booking.current)
        if keys.areStored { return .ends(.reply(.repeated.ignoring(ignored))) }
        var revisions = earlier.revisions[booking.number]
        let remaining = command.message.without(superseded)
        let (change, outdated) = revisions?.admit(remaining) ?? (remaining, [])
        if let obstacle = obstacle(to: change.actions(on: booking), on: booking, by: command.publisher) {
            return .ends(obstacle)
        }
        if change.givenFields.isEmpty { return .ends(.reply(.superseded.ignoring(ignored))) }
        var before = BookingChanged.Before()
        if let name = change.passengerName, name != booking.passengerName {
            before.passengerName = booking.passengerName
        }
        if let email = change.email, email != booking.email {
            // The stored address is exempt, because publishers send unchanged fields along.
            guard AddressSyntax.isUsable(email) else {
                let problem = Problem(field: "email", problem: "must be \(AddressSyntax.expectation)", code: .malformed)
                return .ends(.reply(.invalid([problem])))
            }
            before.email = booking.email ?? ""
        }
        if let phone = change.phone, phone != booking.phone { before.phone = booking.phone ?? "" }
        if let language = change.language, language != booking.language { before.language = booking.language ?? "" }
        if let flightID = change.flightID, change.movesFlight(of: booking) {
            if let refusal = moveSeat(of: booking, to: flightID, isByAirline: command.publisher == nil) {
                return .ends(.reply(refusal))
            }
            before.flightID = booking.flightID ?? ""
            let former = flights[booking.flightID]?.departsAt
            if flights[flightID]?.departsAt != former { before.departsAt = former }
        }
        return .amends(
            Amendment(
                command: command, booking: booking, change: change, revisions: revisions, keys: keys, before: before,
                reply: .done.ignoring(ignored + outdated + superseded.map(\.rawValue))))
    }

    /// Takes a seat on another flight, and frees the one on the current flight.
    /// - Returns: the refusal, if there is no seat for the booking.
    private mutating func moveSeat(of booking: StoredBooking, to flightID: String, isByAirline: Bool) -> CommandReply? {
        if booking.isRecord { return .failed(.notConfirmed, "a booking of another system has no flight") }
        let current = flights[booking.flightID]?.stored
        let demand = SeatDemand(destination: booking.destination, origin: current?.origin, isByAirline: isByAirline)
        if let refusal = demand.refusal(by: flights[flightID]) { return refusal.reply(about: flightID) }
        // A change keeps the price. So a publisher could otherwise book a cheap flight and move to an expensive one.
        if !isByAirline, let new = flights[flightID], new.stored.hasOwnFare || current?.hasOwnFare == true,
            new.fare.price().total > booking.fare.price().total
        {
            return SaleRefusal.priceChanged.reply(about: flightID)
        }
        flights.takeSeat(on: flightID)
        flights.freeSeat(on: booking.flightID)
        return nil
    }
}

extension BookingChange {
    func movesFlight(of booking: StoredBooking) -> Bool {
        flightID != nil && flightID.map(StoredKey.init) != booking.flightID.map(StoredKey.init)
    }

    /// What it would do to a booking. A value that is so already does nothing.
    fileprivate func actions(on booking: StoredBooking) -> [BookingState.Action] {
        var actions: [BookingState.Action] = [.change]
        if let passengerName, passengerName != booking.passengerName { actions.append(.changeName) }
        if let email, email != booking.email { actions.append(.changeAddress) }
        if let phone, phone != booking.phone { actions.append(.changeAddress) }
        if movesFlight(of: booking) { actions.append(.changeFlight) }
        return actions
    }
}
