import ArgumentParser
import CarameloClient
import CarameloContract
import CarameloTime

/// The subcommand `bookings tariff`.
struct TariffCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "tariff", abstract: "Show, export and replace the rules by which seats are priced.",
        subcommands: [Show.self, Load.self, Clear.self], defaultSubcommand: Show.self)

    /// The subcommand `bookings tariff clear`.
    struct Clear: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Remove all rules, so that each flight sells at its own or its destination's amounts.",
            discussion: "Without --yes, the command only shows which prices would change.")
        @Flag(help: "Remove the rules, and wait until the new prices are on sale.")
        var yes = false
        @OptionGroup var broker: Broker

        func run() async throws {
            try broker.checkScope(of: TariffSet.routingKey)
            try await broker.connected { client throws(ClientError) in
                let stored = try await broker.storedTariff(by: client).tariff
                let command = TariffSet(rules: [], roundTo: stored.roundTo, replaces: stored.revision)
                let update = TariffUpdate(command: command, stored: stored, broker: broker, client: client)
                guard let refusal = try await update.run(isConfirmed: yes) else { return .success }
                return broker.refuse(refusal)
            }
        }
    }
}

extension Broker {
    /// Fetches the current tariff, and the currency and the time zone in which it is read and shown.
    func storedTariff(by client: BookingClient) async throws(ClientError) -> TariffRevision {
        try await requireInstallation(by: client)
        switch try await client.ask(TariffRevisionQuery(), timeout: timeout) {
        case .answered(let revision): return revision
        case .failed(let reply): throw .unreadable(reply.reason)
        }
    }
}

extension TariffRevision {
    /// A text such as `revision 7, set by ana at 2040-12-01 14:30:05 UTC−5`.
    var title: String {
        let author = by.map { ", set by \($0)" } ?? ""
        return "revision \(tariff.revision)\(author)\(at.map { " at \($0.local.toTheSecond)" } ?? "")"
    }
}
