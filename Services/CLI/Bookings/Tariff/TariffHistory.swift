import ArgumentParser
import CarameloClient
import CarameloCommandLine
import CarameloContract
import CarameloLanguages

/// Implements `bookings changes --tariff`, which compares each revision with the one before it.
struct TariffHistory {
    /// A line of the output with `--json`.
    private struct Entry: Encodable {
        let revision: Int
        let at: Timestamp?
        let by: String?
        let rules: TariffDifference
    }

    let broker: Broker

    func run() async throws {
        try broker.checkScope(of: TariffRevisionQuery.routingKey)
        try await broker.connected { client throws(ClientError) in
            var later = try await broker.storedTariff(by: client)
            if later.tariff.revision == 0, !broker.json { Output.standard.line("The tariff has never been set.") }
            for revision in (0..<later.tariff.revision).reversed() {
                switch try await client.ask(TariffRevisionQuery(revision: revision), timeout: broker.timeout) {
                case .answered(let earlier):
                    write(later, TariffDifference(from: earlier.tariff, to: later.tariff))
                    later = earlier
                case .failed(let reply): throw .unreadable("revision \(revision) of the tariff: \(reply.reason)")
                }
            }
            return .success
        }
    }

    private func write(_ revision: TariffRevision, _ difference: TariffDifference) {
        guard !broker.json else {
            let entry = Entry(revision: revision.tariff.revision, at: revision.at, by: revision.by, rules: difference)
            return Output.standard.line(JSON.encode(entry))
        }
        Output.standard.line(Output.standard.styled(revision.title.printable, .bold))
        for line in difference.isEmpty ? ["kept the same rules"] : difference.lines {
            Output.standard.line("  " + line.printable)
        }
    }
}
