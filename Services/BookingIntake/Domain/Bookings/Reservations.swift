import CarameloContract

/// The reason why a command about bookings is refused or must wait.
enum DecisionError: Error, Equatable {
    /// The booking or group is not stored. Its request may still be queued.
    case unknown(Subject)
    /// The booking has no outcome yet.
    case pending(Subject)
    case refused(CommandReply)
    /// A refusal that needs no dead letter, because the command has nothing to do.
    case nothingToDo(CommandReply)
}

/// The bookings and seats that a transaction has loaded, against which commands are decided in memory.
///
/// In the methods, `publisher` is the name in the command's routing key, or nil for a command from the airline.
struct Reservations {
    /// The loaded bookings, by request id.
    var bookings: [String: Booking] = [:]
    /// The request ids of the members of each group that a command names, by group id.
    var groups: [String: [String]] = [:]
    var seats = SeatInventory()
    /// The database's time.
    var now: Timestamp

    /// The request ids of the bookings among the subjects, including the members of groups.
    func requestIDs(of subjects: [Subject]) -> [String] {
        subjects.flatMap { subject -> [String] in
            switch subject {
            case .booking(let id): [id]
            case .group(let id): groups[id] ?? []
            case .destination, .flight, .tariff, .publisher, .seats, .passengers, .person, .erasures: []
            }
        }
    }

    /// The stored bookings among the subjects.
    func bookings(of subjects: [Subject]) -> [Booking] { requestIDs(of: subjects).compactMap { bookings[$0] } }

    /// Returns the bookings that a command names, at least one for each subject.
    ///
    /// Ownership is checked before existence. Otherwise a publisher could name another publisher's booking together
    /// with an unknown booking, and delay the other publisher's commands while its own command waits.
    func find(_ subjects: [Subject], for publisher: String?) throws(DecisionError) -> [Booking] {
        let found = subjects.map { (subject: $0, bookings: bookings(of: [$0])) }
        for (subject, bookings) in found where !bookings.allSatisfy({ $0.isVisible(to: publisher) }) {
            throw .refused(.notFound(subject))
        }
        if let missing = found.first(where: \.bookings.isEmpty) { throw .unknown(missing.subject) }
        return found.flatMap(\.bookings)
    }

    /// Checks that the booking's state allows all actions.
    func requireAllowed(_ actions: [BookingState.Action], on booking: Booking, by publisher: String?)
        throws(DecisionError)
    {
        for state in booking.states(hasDeparted: booking.departsAt.map { $0 <= now } ?? false) {
            for action in actions {
                switch state.permits(action, isPublisher: publisher != nil) {
                case .allowed: continue
                case .deferred: throw .pending(.booking(booking.requestID))
                case .refused(let reply): throw .refused(reply)
                }
            }
        }
    }
}

extension CommandReply {
    /// The refusal of a command whose booking or group is not stored, or belongs to another publisher.
    static func notFound(_ subject: Subject) -> CommandReply {
        switch subject {
        case .booking(let id): .failed(.notFound, "no request \(id) is stored")
        case .group(let id): .failed(.notFound, "no group \(id) is stored")
        default: .failed(.notFound)
        }
    }
}
