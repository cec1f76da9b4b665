import CarameloContract

/// Why a command about bookings does not take effect now.
enum DecisionError: Error, Equatable {
    /// The booking or group is not stored. Its request may still be queued.
    case unknown(Subject)
    /// The booking has no outcome yet.
    case pending(Subject)
    case refused(CommandReply)
    /// A refusal that leaves nothing to do, and therefore needs no dead letter.
    case nothingToDo(CommandReply)
}

/// The bookings and seats on which commands are decided. A `publisher` is the name in a command's routing key, and nil
/// stands for the airline.
struct Reservations {
    /// By request id.
    var bookings: [String: Booking] = [:]
    /// The request ids of each group that a command names.
    var groups: [String: [String]] = [:]
    var seats = SeatInventory()
    /// The database's time.
    var now: Timestamp

    /// The request ids of the bookings and groups among the subjects.
    func requestIDs(of subjects: [Subject]) -> [String] {
        subjects.flatMap { subject -> [String] in
            switch subject {
            case .booking(let id): [id]
            case .group(let id): groups[id] ?? []
            case .destination, .flight, .seats, .passengers, .person, .erasures: []
            }
        }
    }

    /// The stored bookings among the subjects.
    func bookings(of subjects: [Subject]) -> [Booking] { requestIDs(of: subjects).compactMap { bookings[$0] } }

    /// The bookings that a command names, at least one for each subject. Another publisher's booking is refused before
    /// an unknown booking is awaited, so that a publisher cannot delay the commands of others.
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
    /// The refusal of a command whose booking or group is not stored, or is another publisher's.
    static func notFound(_ subject: Subject) -> CommandReply {
        switch subject {
        case .booking(let id): .failed(.notFound, "no request \(id) is stored")
        case .group(let id): .failed(.notFound, "no group \(id) is stored")
        default: .failed(.notFound)
        }
    }
}
