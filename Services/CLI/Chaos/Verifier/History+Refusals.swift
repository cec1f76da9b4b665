import CarameloChecking
import CarameloContract
import CarameloModel

extension History {
    /// The codes with which the commands of a run can be refused.
    private static let refusals: Set<CommandReply.Code> = [
        .invalidRequest, .notFound, .notConfirmed, .unknownDestination, .unknownFlight, .flightCancelled,
        .wrongDestination, .flightDeparted, .flightFull, .priceChanged, .tooManyHolds, .seatsBelowTaken, .seatsTaken,
        .requestIDReused, .wrongState,
    ]

    /// Finds the dead letters that may stand for a refusal which a fault has kept from its `reply_to`. Whether the
    /// refusal was correct is checked by the command's effects, and by the reply to its next copy.
    /// - Returns: the bodies of these letters.
    func undeliveredRefusals(among letters: [Observations.DeadLetter]) -> Set<[UInt8]> {
        guard mayLoseReplies else { return [] }
        let links = chains.flatMap(\.chain.links) + trips.flatMap(\.rounds).flatMap(\.links)
        let commands =
            all.map(\.planned).filter(\.wantsReply).map(\.command) + links.filter(\.wantsReply).map(\.command)
        let bodies = Set(commands.map(\.body))
        let undelivered = letters.filter { letter in
            // The history lacks the bodies of holds and of commands about dead letters, which all have a `reply_to`.
            let isUnlisted = letter.routingKey == RoutingKey.seatsHold || letter.routingKey.hasPrefix("dead-letter.")
            return Self.refusals.contains(.init(rawValue: letter.code)) && (isUnlisted || bodies.contains(letter.body))
        }
        return Set(undelivered.map(\.body))
    }
}
