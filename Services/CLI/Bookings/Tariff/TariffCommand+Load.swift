import ArgumentParser
import CarameloClient
import CarameloCommandLine
import CarameloContract
import CarameloLanguages

extension TariffCommand {
    /// The subcommand `bookings tariff set`.
    struct Load: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "set", abstract: "Preview or load a file that replaces the whole tariff.",
            discussion: """
                The file has a row for each rule, with a unique name, any conditions, and at least one effect. \
                Without --yes, the command only shows what would change.

                Conditions: origin, destination, departs_from, departs_to, weekdays (fri sun, or mon-thu), sold_from, \
                sold_until, within_days, load_above. A date without a time includes that whole day.

                Effects: the amounts base_fare, tax and pet_tax, and the percentages percent, tax_percent and promotion.

                Any one row can have round_to, the amount to whose multiples a changed fare is rounded; otherwise the \
                stored value stays. Amounts are in whole units, such as 410000 or 89.90. Only a JSON object with the \
                key "rules", as `tariff show --json` prints it, has hundredths.

                Example:
                  name,destination,weekdays,base_fare,percent
                  Leticia,Leticia,,450000,
                  Weekend,,fri sun,,12.5

                Exit status: 0 previewed or on sale, 1 a wrong cell, an unaccepted warning or an outdated export, \
                2 timeout, 65 an unusable file or heading, 66 the file can't be read.
                """)
        /// The check of a refused file's places only adds problems, and waits for pricing if it finds none.
        private static let placeCheckTimeout = Duration.seconds(5)

        @Argument(help: "A tariff in CSV, Excel or JSON format; - reads standard input.")
        var file: String
        @Flag(help: "Replace the tariff, and wait until the new prices are on sale.")
        var yes = false
        @Flag(help: "Accept the warnings about values that may have been misread, such as a percentage of 0.19.")
        var force = false
        @Option(
            help: ArgumentHelp(
                "The stored revision that the file may replace, instead of the revision of its export.",
                valueName: "revision"))
        var replaces: Int?
        @OptionGroup var table: TableOptions
        @OptionGroup var broker: Broker

        func validate() throws { _ = try table.rules(for: .tariff) }

        func run() async throws {
            try broker.checkScope(of: TariffSet.routingKey)
            do {
                let input = try ImportFile(file)
                let stored = try await broker.withClient { client throws(ClientError) in
                    try await broker.storedTariff(by: client)
                }
                let content = try await TariffFile(input, table)
                input.printNotes(content.notes)
                let draft = TariffDraft(content, replacing: stored.tariff)
                if needsConsent(draft) {
                    try ConfirmationPrompt.requireConsent(
                        "Load the tariff anyway?", despite: draft.warnings, option: "--force", broker)
                }
                try await broker.connected { client throws(ClientError) in try await load(draft, stored, client) }
            } catch let failure as ImportFailure {
                failure.show(file: file)
                throw ExitCode(failure.status)
            }
        }

        /// Any file needs --yes, so that option does not show that the user has read the warnings.
        private func needsConsent(_ draft: TariffDraft) -> Bool {
            yes && !force && draft.mayBeMisread && draft.problems.isEmpty
        }

        private func load(_ draft: TariffDraft, _ stored: TariffRevision, _ client: BookingClient)
            async throws(ClientError) -> ExitCode
        {
            guard draft.problems.isEmpty else {
                return await refuse(draft, adding: unknownPlaces(in: draft, client), client)
            }
            let warnings = needsConsent(draft) ? [] : draft.warnings
            let update = TariffUpdate(
                command: draft.command, stored: stored.tariff, warnings: warnings, broker: broker, client: client)
            // An outdated file that equals the stored tariff undoes nothing, so a command can be repeated.
            if let base = replaces ?? draft.exportedRevision, base != stored.tariff.revision, !update.difference.isEmpty
            {
                return try await refuseOutdated(base, stored, client)
            }
            guard let refusal = try await update.run(isConfirmed: yes) else { return .success }
            guard let problems = refusal.problems else { return broker.refuse(refusal) }
            return await refuse(draft, adding: problems, client)
        }

        private func unknownPlaces(in draft: TariffDraft, _ client: BookingClient) async -> [Problem] {
            let command = draft.placesOnly
            guard command.rules.contains(where: { $0.origin != nil || $0.destination != nil }) else { return [] }
            let query = TariffPreviewQuery(command: command)
            let answer = try? await client.ask(query, timeout: min(broker.timeout, Self.placeCheckTimeout))
            guard case .failed(let refusal)? = answer else { return [] }
            return refusal.problems?.filter { $0.field.hasPrefix("rules[") } ?? []
        }

        /// Prints the problems of the file with those that booking-intake has found.
        private func refuse(_ draft: TariffDraft, adding refused: [Problem], _ client: BookingClient) async -> ExitCode
        {
            var draft = draft
            let destinations = refused.isEmpty ? nil : await broker.queries(on: client).destinations()
            draft.add(refused, places: destinations?.map(\.destination) ?? [])
            if broker.json {
                Output.standard.line(JSON.encode(TariffRefusal(draft.problems)))
            } else {
                let count = draft.problems.count.counted("problem")
                Output.error.line(Output.error.styled("✘ ", .red) + "The file has \(count), so nothing has changed.")
                for problem in draft.problems { Output.error.line("  " + problem.text.printable) }
            }
            return ExitCode(1)
        }

        private func refuseOutdated(_ base: Int, _ stored: TariffRevision, _ client: BookingClient)
            async throws(ClientError) -> ExitCode
        {
            let source = replaces == nil ? "The file was exported from" : "--replaces names"
            let reason = "\(source) revision \(base), but the tariff is now at \(stored.title)."
            let advice =
                "Export the tariff again with `bookings tariff show --output FILE`, and repeat your edits. If the file "
                + "should replace the later changes, for example because you loaded them from this file, add "
                + "--replaces \(stored.tariff.revision)."
            if broker.json { return broker.refuse(.failed(.tariffChanged, "\(reason) \(advice)")) }
            Output.error.line(Output.error.styled("✘ ", .red) + reason.printable + " Nothing has changed.")
            if case .answered(let old) = try await client.ask(
                TariffRevisionQuery(revision: base), timeout: broker.timeout)
            {
                let lines = TariffDifference(from: old.tariff, to: stored.tariff).lines
                if !lines.isEmpty { Output.error.line("The changes since revision \(base):") }
                for line in lines { Output.error.line("  " + line.printable) }
            }
            Output.error.line(advice)
            return ExitCode(1)
        }
    }
}
