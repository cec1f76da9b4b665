import CarameloCommandLine
import CarameloContract
import CarameloLanguages

/// The summary that ends an import, as text or as JSON.
struct ImportSummary {
    enum End: String { case complete, interrupted, failed }

    let tally: ImportTally
    let end: End
    let isDryRun: Bool
    /// Whether outcomes were awaited.
    let isWaiting: Bool

    func show() {
        let output = Output.standard
        func line(_ mark: String, _ style: Style, _ count: Int, _ text: String) {
            if count > 0 { output.line(output.styled(mark + " ", style) + "\(NumberFormat.count(count)) \(text)") }
        }
        let many = tally.rows == 1 ? "row" : "rows"
        let sent = isDryRun ? "nothing was sent" : "\(NumberFormat.count(tally.sent)) sent"
        output.line(output.styled("\(NumberFormat.count(tally.rows)) \(many) read, \(sent)", .bold))
        if isDryRun {
            let sum = tally.validSum > 0 ? ", \(Installation.amount(tally.validSum)) in total" : ""
            let verb = tally.valid == 1 ? "is" : "are"
            line(
                "✔", .green, tally.valid,
                "\(verb) valid\(sum) (a dry run does not check that destinations and flights exist)")
        }
        line("✔", .green, tally.confirmed, "confirmed, \(tally.currency.write(tally.collected)) collected")
        line(
            "✔", .green, tally.recorded,
            "recorded, \(tally.currency.write(tally.collected)) collected; no sale is counted twice")
        for (reason, count) in tally.rejected.sorted(by: { $0.key < $1.key }) {
            let advice = ImportAdvice.rejected(.init(rawValue: reason))
            line("✘", .red, count, "rejected: \(BookingOutcome.Reason(rawValue: reason).sentence); \(advice)")
        }
        line("✘", .yellow, tally.cancelled, "booked earlier, but since cancelled; \(ImportAdvice.cancelled)")
        line("✘", .yellow, tally.changed, "booked earlier, but now different; \(ImportAdvice.changed)")
        line("✘", .yellow, tally.stillBooked, "left out, but still booked; \(ImportAdvice.stillBooked)")
        line("✘", .red, tally.reused, "refused: another request has used their request_id")
        line("✘", .red, tally.problems, "not sent: they have problems; correct them and import the file again")
        line("·", .dim, tally.repeated, "not sent: each repeats an earlier line, including its id")
        line(
            "?", .yellow, tally.duplicates,
            "not booked: the passengers may have a booking; if they are other people, --doubles books them")
        line("?", .yellow, tally.unanswered, "without an outcome yet: import the same file again to see the outcomes")
        for reason in ImportTally.Skipped.allCases {
            line("·", .dim, tally.skipped[reason] ?? 0, "not requested again: \(reason.sentence)")
        }
        for sentence in tally.skippedContent.summaryLines { output.line(output.styled("· ", .dim) + sentence) }
        if let (count, period) = tally.earlier {
            line(
                "·", .yellow, count,
                "\(count == 1 ? "row was" : "rows were") not sent again: booked \(Self.shown(period))")
            output.line(
                "  To book such rows as new, add --batch NAME, and --doubles for second seats on a flight. Rows with a request_id need new ids."
            )
        }
        let unknown = tally.newborns > 0 ? ", \(NumberFormat.count(tally.newborns)) of them aged 0" : ""
        line(
            "·", .dim, tally.infants,
            "\(tally.infants == 1 ? "passenger is" : "passengers are") younger than 12\(unknown)")
        line("?", .yellow, tally.pending, "sent and still pending")
        if tally.rejections > 0 {
            output.line("To request only the rejected rows again, remove the cause and add --rejected to the command.")
        }
        switch end {
        case .complete:
            if !isWaiting, !isDryRun { output.line("To see the outcomes, repeat the command without --no-wait.") }
        case .interrupted: output.line("Interrupted. Repeat the command to resume: nothing is booked twice.")
        case .failed: output.line("Not finished. Repeat the command to resume: nothing is booked twice.")
        }
    }

    private static func shown(_ period: ClosedRange<Timestamp>) -> String {
        let (first, last) = ("\(period.lowerBound.local)", "\(period.upperBound.local)")
        return first == last ? "on \(first)" : "between \(first) and \(last)"
    }

    /// The last line of `--json`.
    var json: [UInt8] { JSON.encode(["summary": self]) }
}

extension ImportSummary: Encodable {
    private enum CodingKeys: String, CodingKey {
        case end, rows, sent, confirmed, recorded, currency, rejected, cancelled, problems, repeated, doubles, skipped,
            infants, changed
        case collected = "total_collected"
        case reused = "request_id_reused"
        case before = "booked_before"
        case lastBookedBefore = "last_booked_before"
        case stillBooked = "still_booked"
        case unanswered = "no_outcome"
        case leftOut = "left_out"
        case otherLines = "other_lines"
        case otherSheets = "other_sheets"
    }

    func encode(to encoder: any Encoder) throws {
        var container = encoder.container(keyedBy: CodingKeys.self)
        try container.encode(end.rawValue, forKey: .end)
        let counts: [(CodingKeys, Int)] = [
            (.rows, tally.rows), (.sent, tally.sent), (.confirmed, tally.confirmed),
            (.recorded, tally.recorded), (.collected, tally.collected),
            (.cancelled, tally.cancelled), (.reused, tally.reused), (.before, tally.before),
            (.problems, tally.problems), (.repeated, tally.repeated), (.doubles, tally.duplicates),
            (.unanswered, tally.unanswered), (.changed, tally.changed), (.stillBooked, tally.stillBooked),
            (.skipped, tally.skipped.values.reduce(0, +)), (.infants, tally.infants),
            (.leftOut, tally.skippedContent.leftOutRows), (.otherLines, tally.skippedContent.otherLines),
            (.otherSheets, tally.skippedContent.sheets.count),
        ]
        for (key, count) in counts { try container.encode(count, forKey: key) }
        try container.encode(tally.currency.code, forKey: .currency)
        try container.encodeIfPresent(tally.earlier?.period.upperBound, forKey: .lastBookedBefore)
        try container.encode(tally.rejected, forKey: .rejected)
    }
}
