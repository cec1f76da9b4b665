import ArgumentParser
import CarameloClient
import CarameloCommandLine
import CarameloContract
import CarameloLanguages

/// The subcommand `bookings forecast`.
struct ForecastCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "forecast",
        abstract: "Show how many bookings are expected, today included.",
        discussion: """
            The bounds are an 80 % prediction interval: the actual number lies between them in four of five cases.

            Examples:
              bookings forecast
              bookings forecast --days 7 --destination Cali
            """)

    @Option(help: "The number of days, 1 to 60.")
    var days = 28
    @Option(help: "Only for this destination.", transform: singleValue())
    var destination: String?
    @OptionGroup var broker: Broker

    func run() async throws {
        var lines: [Forecast.Line] = []
        try await broker.askPages { after in
            Unvalidated<ForecastQuery>([
                "days": .number(days), "destination": destination.map { .text($0) }, "after": after.map { .text($0) },
            ])
        } next: {
            $0.next
        } show: { forecast in
            if lines.isEmpty { show(forecast) }
            lines += forecast.destinations
        }
        if destination == nil, !lines.isEmpty { show(lines) }
    }

    private func show(_ forecast: Forecast) {
        let output = Output.standard
        let toDestination = destination.map { " to \($0)" } ?? ""
        output.line(output.styled("Expected bookings\(toDestination) from \(forecast.from) on".printable, .bold))
        output.warnIfRebuilding(forecast.rebuilding)
        if forecast.historyDays == 0 { return output.line("There are no bookings on which to base a forecast.") }
        var totals = Table([.text("\(forecast.days) DAYS"), .number("EXPECTED"), .number("FROM"), .number("TO")])
        for (name, range, write) in [
            ("Bookings", forecast.bookings, NumberFormat.count), ("Revenue", forecast.collected, Installation.amount),
            ("Candies", forecast.candies, NumberFormat.count),
        ] as [(String, Forecast.Range, (Int) -> String)] {
            let expected = write(Int(range.expected.rounded()))
            totals.add([.init(name), .init(expected, .bold), .init(write(range.low)), .init(write(range.high))])
        }
        totals.write(to: output, indent: 2)
        output.line()
        let highest = forecast.daily.map(\.high).max() ?? 0
        var table = Table([.text("DAY"), .number("EXPECTED"), .text(""), .number("FROM"), .number("TO")])
        for day in forecast.daily {
            let expected = Int(day.expected.rounded())
            table.add([
                .init("\(day.day)", .bold), .init(NumberFormat.count(expected)),
                .init(NumberFormat.bar(expected, of: highest, width: 24), .cyan), .init(NumberFormat.count(day.low)),
                .init(NumberFormat.count(day.high)),
            ])
        }
        table.write(to: output, indent: 2)
        output.line("  (based on \(forecast.historyDays.counted("day")) of history)")
    }

    private func show(_ lines: [Forecast.Line]) {
        var table = Table([
            .text("DESTINATION"), .number("EXPECTED"), .number("FROM"), .number("TO"), .number("\(days) DAYS BEFORE"),
        ])
        for line in lines {
            table.add([
                .init(line.destination.cut(to: 40), .bold), .init(NumberFormat.count(Int(line.expected.rounded()))),
                .init(NumberFormat.count(line.low)), .init(NumberFormat.count(line.high)),
                .init(NumberFormat.count(line.before)),
            ])
        }
        Output.standard.line()
        table.write(to: .standard, indent: 2)
    }
}
