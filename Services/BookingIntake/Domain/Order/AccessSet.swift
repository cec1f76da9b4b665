import CarameloContract

/// The read and write set of an ordered command. The inbox derives both the command's dependencies and its locks from
/// this declaration.
struct AccessSet: Sendable {
    /// The effect of a command on seats.
    enum Seats: Sendable {
        case untouched
        /// The command cancels its bookings.
        case freed
        /// The command moves its bookings to a flight.
        case moved(to: String)
        /// The command cancels its bookings, and takes a seat for each. The values are the new flights; nil stands for
        /// the booking's own flight.
        case exchanged(for: [String?])
        /// The command registers or changes a flight. New times affect all bookings on the flight.
        case scheduled(FlightSchedule)
        /// The command moves the passengers of a flight to other flights, or cancels their bookings.
        case vacated(flight: String, to: [String])
    }

    /// The subjects that the command changes. Later commands that depend on one of these subjects wait for the command.
    var writes: [Subject]
    /// The bookings that the command creates. Later commands about these bookings wait for the command. The command
    /// does not depend on these subjects, because any earlier command about such a booking is waiting for the booking
    /// to be created.
    var creates: [Subject] = []
    /// The subjects that the command reads, but does not change.
    var reads: [Subject] = []
    var seats: Seats
    /// Whether the command must wait for the earlier `flight.schedule` commands of its flights, which arrive through
    /// another queue.
    var followsSchedules = false

    /// The bookings that the command changes or creates, without the members of groups that it names.
    var bookingsNamed: [Subject] { (writes + creates).filter { if case .booking = $0 { true } else { false } } }

    /// Whether the command can share a transaction with other commands. That requires that it changes only bookings and
    /// groups, and creates no booking.
    var isBatched: Bool {
        creates.isEmpty
            && writes.allSatisfy { subject in
                switch subject {
                case .booking, .group: true
                case .destination, .flight, .tariff, .publisher, .seats, .passengers, .person, .erasures: false
                }
            }
    }

    /// The flight of each seat that an exchange takes.
    func flights(ofExchangeFor targets: [String?], in state: Reservations) -> [String] {
        zip(targets, writes).compactMap { $0 ?? state.bookings(of: [$1]).first?.flightID }
    }

    /// The subjects whose earlier commands must take effect first.
    ///
    /// A command that needs seats depends on a flight's passengers only while too few seats are free. Otherwise a
    /// single passenger's waiting command would delay every move to that flight.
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
            // The cancellation of a booking's own flight determines what an exchange may do with the booking.
            return own + bookings.compactMap(\.flightID).map(Subject.seats)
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
