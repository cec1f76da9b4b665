import CarameloClient
import CarameloCommandLine
import CarameloContract
import CarameloLanguages

/// Previews or sends a `tariff.set`, and prints the result.
struct TariffUpdate {
    /// The output of a preview with `--json`: the merged replies of pricing, with the rules that differ.
    private struct PreviewDocument: Encodable {
        let preview: TariffPreview
        let rules: TariffDifference
        let warnings: [String]

        private enum CodingKeys: String, CodingKey { case rules, warnings }

        func encode(to encoder: any Encoder) throws {
            try preview.encode(to: encoder)
            var container = encoder.container(keyedBy: CodingKeys.self)
            try container.encode(rules, forKey: .rules)
            try container.encode(warnings, forKey: .warnings)
        }
    }

    let command: TariffSet
    /// The tariff that the command replaces.
    let stored: Tariff
    var warnings: [String] = []
    let broker: Broker
    let client: BookingClient

    var difference: TariffDifference { TariffDifference(from: stored, to: command.tariff(revision: 0)) }

    /// - Returns: the refusal, which has not been printed; nil if the preview or the command has succeeded.
    func run(isConfirmed: Bool) async throws(ClientError) -> CommandReply? {
        isConfirmed ? try await apply() : try await preview()
    }

    private func preview() async throws(ClientError) -> CommandReply? {
        let preview: TariffPreview
        switch try await compare() {
        case .answered(let merged): preview = merged
        case .failed(let refusal): return refusal
        }
        let warnings = warnings + promotionWarning + preview.unusedRules.map(Self.warning(aboutUnused:))
        if broker.json {
            let document = PreviewDocument(preview: preview, rules: difference, warnings: warnings)
            Output.standard.line(JSON.encode(document))
            ConfirmationPrompt.warn(warnings)
            return nil
        }
        writeDifference()
        let destinations = preview.largest.isEmpty ? nil : await broker.queries(on: client).destinations()
        preview.write(AirportZones(destinations ?? []))
        ConfirmationPrompt.warn(warnings)
        let isSame = difference.isEmpty && preview.changed + preview.changedDestinations == 0
        Output.standard.line(isSame ? "There is nothing to change." : "Nothing has happened yet: add --yes.")
        return nil
    }

    /// Lets pricing compare the tariffs, page by page.
    private func compare() async throws(ClientError) -> Answer<TariffPreview> {
        var merged: TariffPreview?
        defer { if Output.error.isTerminal { Output.error.write("\r\u{1b}[K") } }
        while true {
            let query = TariffPreviewQuery(command: command, after: merged?.next)
            let answer = try await client.ask(query, timeout: broker.timeout)
            guard case .answered(let page) = answer else { return answer }
            guard page.revision == stored.revision else { return .failed(.failed(.tariffChanged)) }
            var total = merged ?? page
            if merged != nil { total.add(page) }
            if total.next == nil { return .answered(total) }
            merged = total
            if Output.error.isTerminal { Output.error.write("\rCompared \(total.flights.counted("flight"))") }
        }
    }

    private func apply() async throws(ClientError) -> CommandReply? {
        ConfirmationPrompt.warn(warnings + promotionWarning)
        let progress = TariffProgress(command: command, client: client, timeout: broker.options.commandTimeout)
        let body = try await progress.send()
        let reply: CommandReply
        switch try Answer<CommandReply>(body) {
        case .answered(let done): reply = done
        case .failed(let refusal): return refusal
        }
        if broker.json {
            Output.standard.line(body)
        } else if reply.superseded == true {
            Output.standard.line("Nothing has changed: a later command has already replaced the tariff.")
        } else {
            writeDifference()
            let revision = reply.revision.map { " (revision \($0))" } ?? ""
            Output.standard.line(
                "The tariff has \(command.rules.count.counted("rule"))\(revision). Its prices are on sale.")
        }
        return nil
    }

    private func writeDifference() {
        let lines = difference.lines
        Output.standard.line(
            lines.isEmpty
                ? "The rules are the same as in revision \(stored.revision)."
                : "Compared with revision \(stored.revision):")
        for line in lines { Output.standard.line("  " + line.printable) }
    }

    private var promotionWarning: [String] {
        let names = command.rules.filter { $0.promotion ?? .standardPromotion != .standardPromotion }.map(\.name)
        if names.isEmpty { return [] }
        return [
            "a promotion other than 10 % (\(names.listed)) needs shops that use promotion_discount. A shop that "
                + "deducts 10 % itself shows a wrong price"
        ]
    }

    private static func warning(aboutUnused name: String) -> String {
        "the rule '\(name)' affects no flight: it matches none, or a later rule or the flights' own amounts override it"
    }
}
