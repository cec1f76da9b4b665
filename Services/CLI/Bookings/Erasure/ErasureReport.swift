import CarameloCommandLine
import CarameloContract
import CarameloLanguages

/// Decodes the reply to `customer.forget`, and prints it as text.
struct ErasureReport: Decodable, Sendable {
    let reply: CommandReply
    /// The names of the lists that the service has truncated.
    let cut: [String]
    /// Whether the command had `force`, so that the upcoming bookings are among the erased bookings.
    var isForced = false

    private enum CodingKeys: CodingKey { case cut }

    init(from decoder: any Decoder) throws {
        reply = try CommandReply(from: decoder)
        cut = try decoder.container(keyedBy: CodingKeys.self).decodeIfPresent([String].self, forKey: .cut) ?? []
    }

    var erasesAnything: Bool { reply.bookings != 0 || reply.purged != 0 }

    /// The request ids of the bookings that stay because their flights have not departed.
    var keptUpcoming: [String] { isForced ? [] : reply.upcoming ?? [] }

    var isComplete: Bool {
        keptUpcoming.isEmpty && reply.pending?.isEmpty != false && reply.letters?.isEmpty != false
            && reply.related?.isEmpty != false && !cut.contains("letters")
    }

    /// Prints a preview's counts, and names everybody who would be erased.
    func writePlan(_ people: ErasedPeople) {
        writeCounts { _ in "would be" }
        if !people.erased.isEmpty { ErasedPeople.table(of: people.erased).write(to: .standard, indent: 2) }
        let flying = people.erased.filter { reply.upcoming?.contains($0.id) == true }
        guard !flying.isEmpty else { return }
        Output.standard.line("These passengers would have no name at the gate: \(flying.namesAndNumbers.printable).")
    }

    func writeResult() { writeCounts { $0 == 1 ? "was" : "were" } }

    /// Prints what stays, and what to do about it.
    func writeRemainder(_ people: ErasedPeople) {
        let output = Output.standard
        if !keptUpcoming.isEmpty {
            output.line("These passengers have yet to fly, and are kept. Repeat the command later, or add --force:")
            let known = people.upcoming.filter { keptUpcoming.contains($0.id) }
            ErasedPeople.table(of: known).write(to: output, indent: 2)
            if cut.contains("upcoming") || known.count < keptUpcoming.count { output.line(Self.truncation) }
        }
        if let pending = reply.pending, !pending.isEmpty {
            output.line(
                "These bookings are pending, and keep the address. Repeat the command when they have an outcome:")
            for id in pending { output.line("  bookings status \(id.printable)") }
            if cut.contains("pending") { output.line(Self.truncation) }
        }
        if let related = reply.related, !related.isEmpty {
            output.line(
                "These bookings have an erased passenger's name and former address, and are kept. If they are that "
                    + "passenger's, erase each with `bookings forget --booking ID`, and repeat this command:")
            let known = people.related.filter { related.contains($0.id) }
            ErasedPeople.table(of: known).write(to: output, indent: 2)
            if cut.contains("related") || known.count < related.count { output.line(Self.truncation) }
        }
        if let letters = reply.letters, !letters.isEmpty {
            output.line(
                "These dead letters stay, because they may also concern other people, have just arrived, or are being "
                    + "replayed:")
            for id in letters { output.line("  dead-letter show \(id.printable)") }
            output.line("To delete a dead letter: dead-letter discard ID --purge --why erasure")
        }
        if cut.contains("letters") {
            output.line("More dead letters may stay. Repeat the command to continue.")
        }
        for remark in reply.remarks { Output.error.line(remark) }
    }

    private static let truncation = "  … (this list is incomplete)"

    private func writeCounts(verb: (Int) -> String) {
        let (bookings, letters) = (reply.bookings ?? 0, reply.purged ?? 0)
        let purge = letters == 0 ? "" : ", and \(letters.counted("dead letter")) \(verb(letters)) purged"
        Output.standard.line("\(bookings.counted("booking")) \(verb(bookings)) erased\(purge).")
    }
}
