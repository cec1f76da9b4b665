import ArgumentParser
import CarameloClient
import CarameloCommandLine
import CarameloContract
import CarameloLanguages
import CarameloTime
import CarameloWorkbook

/// The subcommand `bookings advice`.
struct AdviceCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "advice",
        abstract: "Show how many candies to buy, and which fares to change.",
        discussion: """
            This command changes nothing. For each recommendation, it prints a rule for the tariff's file, which makes \
            the fare 10 % higher or lower for the next \(Self.days) days of sale.
            """)

    /// The number of days that advice covers.
    private static let days = 28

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
        for fare in changes { show(fare) }
        try await broker.ask(DestinationsQuery()) { list in
            // A backfill can have destinations that are not registered, and that no rule may name.
            let registered = Set(list.destinations.map(\.destination))
            showRules(for: changes.filter { registered.contains($0.destination) })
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

    private func show(_ fare: Advice.Fare) {
        let output = Output.standard
        output.line()
        let what = fare.advice == .raise ? "a higher fare" : "a promotion"
        output.line("\(output.styled(fare.destination.printable, .bold)): \(what)")
        output.line("  \(fare.why.printable)")
    }

    /// Prints the rules as CSV, with the columns of an exported tariff.
    private func showRules(for fares: [Advice.Fare]) {
        if fares.isEmpty { return }
        let output = Output.standard
        output.line()
        output.line("To follow the advice, add these rows to the tariff's file, and run `bookings tariff set FILE`:")
        output.line()
        let columns = TariffColumn.ofRule
        let rows = fares.map(rule).map { rule in columns.map { $0.cell(of: rule) ?? .text("") } }
        let csv = Spreadsheet(title: "Advice", headings: columns.map(\.rawValue), rows: rows).csv
        for line in String(decoding: csv, as: UTF8.self).split(separator: "\r\n") {
            output.line(String(line).printable)
        }
    }

    private func rule(for fare: Advice.Fare) -> TariffRule {
        let clock = LocalClock.shown
        let today = clock.day(of: .now)
        let sale = clock.time(of: today...today.advanced(by: Self.days - 1))
        // A name has at most 100 code points.
        var rule = TariffRule(name: String("Advice \(today): \(fare.destination)".unicodeScalars.prefix(100)))
        rule.destination = fare.destination
        rule.soldFrom = sale.lowerBound
        rule.soldUntil = sale.upperBound
        rule.percent = Percentage(fare.advice == .raise ? 10 : -10)
        return rule
    }
}
