import CarameloCommandLine
import CarameloContract
import CarameloLanguages
import CarameloHistory
import CarameloTime

extension HistoryFormatter {
    static var terminal: HistoryFormatter { HistoryFormatter(language: .english, clock: .shown) }

    /// The wording for a booking's history, with each time in the zone of its airport.
    static func terminal(for booking: BookingSummary) -> HistoryFormatter {
        var formatter = HistoryFormatter(language: .english, clock: booking.airports.origin.shownClock)
        formatter.arrivalClock = booking.airports.destination.shownClock
        return formatter
    }
}

extension BookingWithHistory {
    /// Prints the sections that follow a booking's details: what it waits for, its history, its group and its dead
    /// letters.
    /// - Parameters:
    ///   - relatives: the summaries of ``otherMembers``.
    ///   - isForOperator: whether the login may check the installation's health.
    func write(of summary: BookingSummary, relatives: [BookingSummary], isForOperator: Bool) {
        let output = Output.standard
        let words = HistoryFormatter.terminal
        func heading(_ text: String) { output.line("\n" + output.styled(text, .bold)) }
        for line in waitingLines(words, isForOperator: isForOperator) { output.line("    " + line.printable) }
        if let steps = history?.steps, !steps.isEmpty {
            heading("History")
            let details = HistoryFormatter.terminal(for: summary).details
            var table = Table([.text(""), .text("")])
            for step in steps {
                let style: Style? = step.step == .mailFailed ? .red : nil
                table.add([.init(step.at.local.toTheSecond, .dim), .init(words.headline(step), style)])
                for line in details(step.before, step.after) { table.add(["", .init("  " + line)]) }
            }
            table.write(to: output, indent: 4)
        }
        if !relatives.isEmpty {
            heading("Booked together with")
            BookingSummary.table(of: relatives).write(to: output, indent: 4)
        }
        if !letters.found.isEmpty {
            heading("Dead letters (dead-letter show ID)")
            letterTable.write(to: output, indent: 4)
        }
        if letters.hasUnexamined { Output.error.line(words.unexaminedLetters) }
        for part in missingParts { Output.error.line(part.sentence.printable) }
    }

    /// Describes what a pending booking is waiting for and since when, and which commands wait for its outcome.
    private func waitingLines(_ words: HistoryFormatter, isForOperator: Bool) -> [String] {
        var lines: [String] = []
        if booking?.outcome == nil, let since = history?.request?.at {
            let length = Self.length(seconds: (Timestamp.now.milliseconds - since.milliseconds) / 1000)
            let hasLetter = letters.found.contains { $0.status == .open }
            let help =
                isForOperator ? "`bookings health` explains delays." : "The airline's operator can explain delays."
            let advice = hasLetter ? "It has an open dead letter: see below." : help
            lines = [words.wait(for: history?.waitsFor, since: since), "It was requested \(length) ago. \(advice)"]
        }
        if let commands = words.waitingCommands(history?.waitingCommands) { lines.append(commands) }
        return lines
    }

    private static func length(seconds: Int64) -> String {
        switch seconds {
        case ..<120: "\(max(seconds, 0)) s"
        case ..<7200: "\(seconds / 60) min"
        case ..<172_800: "\(seconds / 3600) h"
        default: "\(seconds / 86_400) days"
        }
    }

    private var letterTable: Table {
        var table = Table(["ID", "TIME", "STATUS", "QUEUE", "REASON"].map(Table.Column.text))
        for letter in letters.found {
            let reason = "\(letter.reason): \(letter.detail)".cut(to: 70)
            let cells = [letter.id, letter.at.local.toTheSecond, letter.status.rawValue, letter.queue, reason]
            table.add(cells.map { Table.Cell($0) })
        }
        return table
    }
}

extension BookingWithHistory.MissingPart {
    var sentence: String {
        let what =
            switch part {
            case .steps: "Steps of the history are"
            case .family: "The other bookings of the group are"
            case .deadLetters: "Dead letters are"
            }
        return "\(what) omitted: \(why)."
    }
}
