import CarameloContract

/// What an ordered command touches. The command's place in the order and its locks both follow from this declaration.
struct AccessSet: Sendable {
    /// What a command does with seats.
    enum Seats: Sendable {
        case untouched
        /// The command cancels its bookings.
        case freed
        /// The command moves its bookings to a flight.
        case moved(to: String)
        /// The command cancels its bookings, and takes a seat for each. Nil stands for the booking's own flight.
        case exchanged(for: [String?])
        /// The command sets a flight's terms. Another departure changes all bookings of the flight.
        case scheduled(flight: String, departure: Timestamp)
        /// The command moves the passengers of a flight to other flights, or cancels their bookings.
        case vacated(flight: String, to: [String])
    }

    /// Later commands that depend on one of these subjects wait for the command.
    var writes: [Subject]
    /// The bookings that the command requests. Later commands about them wait, too. Earlier commands about them are
    /// waiting for the request, so the command does not depend on these subjects.
    var creates: [Subject] = []
    /// Further subjects on which the command depends.
    var reads: [Subject] = []
    var seats: Seats
    /// Whether the command follows the earlier schedules of the flights whose seats it changes. Those schedules arrive
    /// through another queue.
    var followsSchedules = false

    /// The bookings that the command changes or requests by their ids.
    var bookingsNamed: [Subject] { (writes + creates).filter { if case .booking = $0 { true } else { false } } }

    /// Whether the command changes only bookings that it names, so that it can share a transaction with others.
    var isBatched: Bool {
        creates.isEmpty
            && writes.allSatisfy { subject in
                switch subject {
                case .booking, .group: true
                case .destination, .flight, .seats, .passengers, .person, .erasures: false
                }
            }
    }

    /// The flight of each seat that an exchange takes.
    func flights(ofExchangeFor targets: [String?], in state: Reservations) -> [String] {
        zip(targets, writes).compactMap { $0 ?? state.bookings(of: [$1]).first?.flightID }
    }

    /// The subjects whose earlier commands must take effect first.
    ///
    /// A command that needs seats depends on a flight's passengers only while too few seats are free. Otherwise one
    /// passenger's waiting command would delay every move to that flight.
    func dependencies(in state: Reservations) -> [Subject] {
        let bookings = state.bookings(of: writes)
        let own = writes + reads + bookings.flatMap(\.subjects) + bookings.compactMap(\.email).map(Subject.person)
        func needing(_ count: Int, on flight: String) -> [Subject] {
            let isShort = state.seats[flight].map { $0.free < count } ?? false
            return [.seats(flight: flight)] + (isShort ? [.passengers(flight: flight)] : [])
        }
        switch seats {
        case .untouched, .freed, .scheduled:
            return own
        case .moved(let target):
            return own + needing(bookings.count { !$0.isOnFlight(target) }, on: target)
        case .exchanged(let named):
            let targets = flights(ofExchangeFor: named, in: state)
            return own
                + Set(targets).flatMap { target in
                    needing(targets.count { $0 == target } - bookings.count { $0.isOnFlight(target) }, on: target)
                }
        case .vacated(let flight, let targets):
            let count = state.seats[flight]?.taken ?? 0
            return own + [.passengers(flight: flight)] + targets.flatMap { needing(count, on: $0) }
        }
    }
}

extension Booking {
    /// The subjects by which commands name the booking.
    var subjects: [Subject] { [.booking(requestID)] + (groupID.map { [.group($0)] } ?? []) }
}
