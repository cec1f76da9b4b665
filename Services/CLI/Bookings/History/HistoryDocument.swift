import CarameloClient
import CarameloContract
import CarameloHistory

/// The output of `bookings status --json --story`.
struct HistoryDocument: Encodable {
    let bookingWithHistory: BookingWithHistory

    private enum CodingKeys: String, CodingKey {
        case booking, steps, family, missing
        case waitsFor = "waits_for"
        case waitingCommands = "waiting_commands"
        case deadLetters = "dead_letters"
    }

    func encode(to encoder: any Encoder) throws {
        var fields = encoder.container(keyedBy: CodingKeys.self)
        try fields.encodeIfPresent(bookingWithHistory.booking, forKey: .booking)
        try fields.encode(bookingWithHistory.history?.steps ?? [], forKey: .steps)
        try fields.encode(bookingWithHistory.otherMembers, forKey: .family)
        try fields.encode(bookingWithHistory.missingParts, forKey: .missing)
        try fields.encodeIfPresent(bookingWithHistory.history?.waitsFor, forKey: .waitsFor)
        try fields.encodeIfPresent(bookingWithHistory.history?.waitingCommands, forKey: .waitingCommands)
        try fields.encode(bookingWithHistory.letters.found, forKey: .deadLetters)
    }
}

extension BookingWithHistory {
    /// A part of the output that is missing because its query has failed.
    struct MissingPart: Encodable {
        enum Part: String, Encodable {
            case steps, family
            case deadLetters = "dead_letters"
        }

        let part: Part
        let why: String
    }

    /// The other bookings of the group.
    var otherMembers: [BookingStatus] { (try? group.get())?.filter { $0.id != requestID } ?? [] }

    var missingParts: [MissingPart] {
        var parts: [MissingPart] = []
        if let historyFailure { parts.append(MissingPart(part: .steps, why: historyFailure.explanation)) }
        if case .failure(let failure) = group { parts.append(MissingPart(part: .family, why: failure.explanation)) }
        if let failure = letters.failure { parts.append(MissingPart(part: .deadLetters, why: failure.explanation)) }
        return parts
    }
}
