import ArgumentParser
import CarameloClient
import CarameloCommandLine
import CarameloContract
import CarameloLanguages
import CarameloWorkbook

/// The subcommand `bookings advice`.
struct AdviceCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "advice",
        abstract: "Show how many candies to buy, and which fares to change.",
        discussion: """
            This command changes nothing. Each recommendation includes the command that applies it, with a fare that \
            is 10 % higher or lower. \(Destinations.Set.ownFareNote)
            """)

    @OptionGroup var broker: Broker

    func run() async throws {
        var fares: [Advice.Fare] = []
        try await broker.askPages(AdviceQuery.init, next: \.next) { advice in
            if fares.isEmpty { show(advice) }
            fares += advice.fares
        }
        let changes = fares.filter { $0.advice != .keep }
        if broker.json { return }
        if changes.isEmpty { return explain(keeping: fares) }
        try await broker.ask(DestinationsQuery()) { list in
            let present = Dictionary(list.destinations.map { ($0.destination, $0) }) { $1 }
            for fare in changes { show(fare, present[fare.destination]) }
            Output.standard.line()
            Output.standard.line(Destinations.Set.ownFareNote)
        }
    }

    /// Prints the reasons for keeping the fares. They distinguish normal demand from a history that is too short for
    /// advice.
    private func explain(keeping fares: [Advice.Fare]) {
        Output.standard.line("No fare change is recommended.")
        for reason in fares.map(\.why).distinct {
            let names = fares.filter { $0.why == reason }.map(\.destination).joined(separator: ", ")
            Output.standard.line("  \(names): \(reason)".printable)
        }
    }

    private func show(_ advice: Advice) {
        Output.standard.warnIfRebuilding(advice.rebuilding)
        let candies = NumberFormat.count(advice.candies.buy)
        let cost = Installation.amount(advice.candies.cost)
        Output.standard.line("Candies for the next \(advice.candies.days) days: \(candies), which cost \(cost).")
    }

    private func show(_ fare: Advice.Fare, _ present: Destination?) {
        let output = Output.standard
        output.line()
        let what = fare.advice == .raise ? "a higher fare" : "a promotion"
        output.line("\(output.styled(fare.destination.printable, .bold)): \(what)")
        output.line("  \(fare.why.printable)")
        guard let present else { return }
        let percent = fare.advice == .raise ? 110 : 90
        let isRounded = Currency(known: present.currency).hasNegligibleCents
        let changed = isRounded ? present.baseFare / 100 * percent : (present.baseFare * percent + 50) / 100
        let plain = Spreadsheet.Cell.decimal
        let name =
            "'"
            + fare.destination.printable.split(separator: "'", omittingEmptySubsequences: false)
            .joined(separator: "'\\''") + "'"
        output.line(
            "  bookings destination set --base-fare \(plain(changed)) --tax \(plain(present.tax)) "
                + "--pet-tax \(plain(present.petTax)) -- \(name)")
    }
}
