import CarameloContract

/// The states of a booking, and the actions that each state allows. Every command about a booking checks these rules.
///
///                  replaced
///                     ▲
///     pending ──▶ confirmed ──▶ flown
///        │            │           │
///        ▼            ▼           │ (operators, with force)
///     rejected    cancelled ◀─────┘
///
/// A booking that was rejected or cancelled because it has lost its seat with its flight can also be replaced.
///
/// A decided booking can also be erased. It then has two states, and both must allow an action.
enum BookingState: Equatable, Sendable {
    case pending
    case confirmed
    /// The booking is confirmed, and its flight has departed.
    case flown
    case cancelled(byAirline: Bool)
    /// An exchange has replaced the booking by the booking with this request id.
    case replaced(by: String)
    case rejected(byAirline: Bool)
    /// `customer.forget` has removed the personal data.
    case erased

    enum Action: CaseIterable, Sendable {
        case cancel
        /// A cancellation with `force`, which lets the airline refund a flown booking.
        case cancelByForce
        case exchange
        /// Any `booking.change`, even if it sets only the current values.
        case change
        case changeName
        /// A change of the e-mail address or the phone number.
        case changeContact
        case changeFlight
        /// A change of the flight by `trip.change`. Unlike ``changeFlight``, it lets the airline rebook a passenger who
        /// has missed the flight.
        case rebook
        case comment
        case resend
    }

    enum Permission: Equatable, Sendable {
        case allowed
        /// The command waits until the booking is decided.
        case deferred
        case refused(CommandReply)
    }

    /// - Parameter isPublisher: whether the command's routing key contains a publisher's name.
    func permits(_ action: Action, isPublisher: Bool) -> Permission {
        switch (self, action) {
        // The cancellation is stored, and applied directly after the confirmation.
        case (.pending, .cancel), (.pending, .cancelByForce): .allowed
        case (.pending, _): .deferred

        case (.confirmed, _): .allowed

        case (.flown, .changeFlight), (.flown, .cancel), (.flown, .exchange): Self.departed
        case (.flown, .cancelByForce), (.flown, .changeName), (.flown, .rebook): isPublisher ? Self.departed : .allowed
        case (.flown, .change), (.flown, .changeContact), (.flown, .comment), (.flown, .resend): .allowed

        case (.cancelled, .cancel), (.cancelled, .cancelByForce), (.cancelled, .resend): .allowed
        case (.cancelled(byAirline: true), .comment), (.cancelled(byAirline: true), .exchange): .allowed
        case (.cancelled, _): .refused(.failed(.notConfirmed, "the booking is cancelled"))

        case (.replaced, .resend): .allowed
        case (.replaced(let successor), _): .refused(Self.wasReplaced(by: successor))

        case (.rejected, .resend), (.rejected(byAirline: true), .exchange): .allowed
        case (.rejected, _): .refused(Self.wasRejected)

        case (.erased, .changeName), (.erased, .changeContact), (.erased, .comment), (.erased, .resend),
            (.erased, .exchange):
            .refused(.erased)
        case (.erased, .cancel), (.erased, .cancelByForce): .allowed
        case (.erased, .change), (.erased, .changeFlight), (.erased, .rebook): .allowed
        }
    }

    private static func wasReplaced(by successor: String) -> CommandReply {
        var reply = CommandReply.failed(.notConfirmed, "the booking was exchanged, and is replaced by \(successor)")
        reply.replacedBy = successor
        return reply
    }

    static let wasRejected = CommandReply.failed(.notConfirmed, "the booking was rejected")
    private static let departed = Permission.refused(.failed(.flightDeparted, "the booking's flight has departed"))
}

extension Booking {
    /// The booking's state, together with ``BookingState/erased`` if the booking is erased. The first state that
    /// refuses an action determines the reply.
    func states(hasDeparted: Bool) -> [BookingState] {
        let erased: [BookingState] = isErased ? [.erased] : []
        if let replacedBy { return erased + [.replaced(by: replacedBy)] }
        switch status {
        case .pending: return [.pending]
        case .rejected: return [.rejected(byAirline: hasLostSeat)] + erased
        case .cancelled: return erased + [.cancelled(byAirline: reason == .flightCancelled)]
        // A cancellation that arrived while the booking was pending is about to be applied.
        case .confirmed where cancelRequested: return erased + [.cancelled(byAirline: false)]
        case .confirmed: return erased + [hasDeparted ? .flown : .confirmed]
        }
    }
}
