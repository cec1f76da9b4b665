import ArgumentParser
import CarameloCommandLine
import CarameloContract
import CarameloLanguages

/// `dead-letter summary`
struct Summary: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Groups letters by service, reason and kind of error.",
        discussion: """
            Errors that differ only in numbers and ids are grouped together. The bars show the last 24 hours.

            Example:
              dead-letter summary --since 1d
            """)

    @OptionGroup var letters: LetterOptions
    @Flag(help: "Print the reply unchanged, as a JSON object.")
    var json = false
    @OptionGroup var service: ServiceOptions

    func run() async throws {
        try await service.connected { api in
            let summary = try await api.call(.summary, LetterQuestion(letters.selection), as: LetterSummary.self)
            if json { Output.standard.line(JSON.encode(summary)) } else { write(summary) }
            return .success
        }
    }

    private func write(_ summary: LetterSummary) {
        let output = Output.standard
        guard !summary.groups.isEmpty else { return output.line("No dead letters.") }
        var table = Table([
            .text("GROUP"), .number("LETTERS"), .number("OPEN"), .text("LAST 24 H"), .text("SERVICE"), .text("REASON"),
            .text("ERROR"), .text("FIRST (UTC)"), .text("LAST (UTC)"),
        ])
        for group in summary.groups {
            table.add([
                .init(group.id, .bold), .init(NumberFormat.count(group.letters)),
                .init(NumberFormat.count(group.unresolved), group.unresolved > 0 ? .red : nil),
                .init(Self.sparkline(group.trend), .cyan), .init((group.service ?? "-").cut(to: 20)),
                .init(group.reason.cut(to: 24), .red), .init(group.detail.cut(to: 60)),
                .init(group.first.short), .init(group.last.short),
            ])
        }
        table.write(to: output)
        if summary.more > 0 { output.line("… and \(NumberFormat.count(summary.more, "more group"))") }
        let counts = LetterStatus.allCases.map {
            "\(NumberFormat.count(summary.letters[$0.rawValue] ?? 0)) \($0.rawValue)"
        }
        output.line("All letters: " + counts.joined(separator: ", "))
    }

    private static func sparkline(_ counts: [Int]) -> String {
        let peak = counts.max() ?? 0
        let bars = Array("▁▂▃▄▅▆▇█")
        return String(counts.map { $0 == 0 ? "·" : bars[min(7, $0 * 8 / (peak + 1))] })
    }
}

extension Timestamp {
    /// The time without the year, such as `11-21 10:00:00`.
    var short: String { String(description.dropFirst(5).prefix(14)).replacing("T", with: " ") }
}
