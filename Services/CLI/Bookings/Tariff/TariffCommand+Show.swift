import ArgumentParser
import CarameloClient
import CarameloCommandLine
import CarameloContract
import CarameloLanguages
import CarameloWorkbook

extension TariffCommand {
    /// The subcommand `bookings tariff show`.
    struct Show: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Show the tariff, or export it for editing.",
            discussion: """
                An export names its revision, so that `tariff set` refuses it after somebody has changed the tariff. \
                The export of an empty tariff is a template with all headings.
                """)
        @Option(
            help: ArgumentHelp("Export a file for `tariff set`: .csv, .xlsx, .json, or - for CSV.", valueName: "file"))
        var output: String?
        @OptionGroup var broker: Broker

        private var exportsJSON: Bool { output?.lowercased().hasSuffix(".json") == true }

        func validate() throws {
            if broker.json, output != nil { throw ValidationError("Give either --json or --output.") }
            guard exportsJSON || (try? Spreadsheet.check(output)) != nil else {
                throw ValidationError("--output takes a file whose name ends in .csv, .xlsx or .json, or - for CSV.")
            }
        }

        func run() async throws {
            if broker.json { return try await broker.ask(TariffQuery()) { _ in } }
            try broker.checkScope(of: TariffQuery.routingKey)
            let stored = try await broker.withClient { client throws(ClientError) in
                try await broker.storedTariff(by: client)
            }
            guard let output else { return Self.write(stored) }
            guard exportsJSON else { return try Spreadsheet(stored.tariff).save(to: output) }
            let file = try AtomicFile(output)
            try file.write(stored.tariff.jsonFile)
            try file.commit()
            Output.standard.line("\(stored.tariff.rules.count.counted("rule")) written to \(output.printable)")
        }

        private static func write(_ stored: TariffRevision) {
            let tariff = stored.tariff
            Output.standard.line("The tariff has \(tariff.rules.count.counted("rule")) (\(stored.title.printable)).")
            if stored.outdated > 0 { ConfirmationPrompt.warn([TariffProgress.waiting(stored.outdated)]) }
            if tariff.rules.isEmpty { return }
            var table = Table([.text("NAME"), .text("EFFECTS"), .text("CONDITIONS")])
            for rule in tariff.rules {
                table.add([
                    .init(rule.name, .bold), .init(TariffColumn.effects.text(of: rule)),
                    .init(TariffColumn.conditions.text(of: rule)),
                ])
            }
            table.write(to: .standard)
            let step = Installation.amount(tariff.roundTo)
            Output.standard.line("A fare that a percentage changes is rounded to a multiple of \(step) (round_to).")
        }
    }
}
