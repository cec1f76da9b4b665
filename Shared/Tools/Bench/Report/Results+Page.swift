import CarameloCommandLine
import CarameloHTML
import CarameloHarness
import CarameloLanguages
import Foundation

extension Results {
    var page: Page {
        Page(title: headline, style: LogPlot.style) {
            tag("p", ["class": "about"]) { "Caramelo benchmark, \(setup.description)" }
            tag("h1") { headline }
            tag("p", ["class": isComplete ? "good" : "bad"]) { conclusion }
        } main: {
            curves
            for table in tables { table.html }
        }
    }

    /// Prints the tables and the conclusion.
    func write(to output: Output) {
        for table in tables { table.write(to: output) }
        output.line()
        output.line(output.styled(conclusion, isComplete ? .green : .red))
    }

    private var conclusion: String {
        func pair(_ expected: Int, _ found: Int) -> String {
            "\(NumberFormat.count(found)) of \(NumberFormat.count(expected))"
        }
        let numbers = """
            the system has \(pair(booked, counted)) bookings, \(pair(cancelled, countedCancelled)) cancellations and \
            \(pair(seats, countedSeats)) seats
            """
        return isComplete
            ? "Every command has its outcome and is counted: \(numbers)."
            : "Some commands or searches lack their right outcome, answer or mail, or are not counted: \(numbers)."
    }

    /// The most important result in one line.
    private var headline: String {
        if scaling != nil { return Scaling.headline }
        guard let kind = mainKind else { return "A benchmark" }
        guard let own = median(of: kind) else {
            let slowest = rates.last { $0.kind == kind }
            guard let slowest, let rate = slowest.rate, let outcome = slowest.outcome else { return "A benchmark" }
            return "At \(NumberFormat.count(Int(rate))) \(kind.outcomes) per second: p99 \(outcome.p99.milliseconds)"
        }
        let rate = NumberFormat.count(Int(own.outcomesPerSecond))
        if let sales = own.sales {
            return "\(sales.perSecond.decimals(0)) sales (\(rate) outcomes) per second, including their mails"
        }
        guard let searches = own.searches else { return "\(rate) \(kind.outcomes) per second" }
        return "\(NumberFormat.count(Int(searches.perSecond))) searches and \(rate) checkouts per second"
    }

    private var curves: HTML {
        let measured = rates.filter { $0.outcome != nil }
        if measured.isEmpty { return HTML() }
        // The horizontal axis counts the nines of a percentile: 90 % is 1, 99 % is 2, and so on.
        let nines = max(2, log10(Double(measured.map(\.sent).max() ?? 100)))
        let lines = measured.enumerated().map { index, measurement -> LogPlot.Line in
            LogPlot.Line(
                name: "\(measurement.kind), \(NumberFormat.count(Int(measurement.rate ?? 0))) per second",
                colour: LogPlot.colours[index % LogPlot.colours.count],
                points: (measurement.outcome?.curve ?? []).map { point in
                    let distance = max(1 - point.percentile / 100, pow(10, -nines))
                    return (-log10(distance) / nines, point.milliseconds)
                })
        }
        let ticks = [
            (0.0, "0"), (1, "90 %"), (2, "99 %"), (3, "99.9 %"), (4, "99.99 %"), (5, "99.999 %"), (6, "99.9999 %"),
        ]
        let plot = LogPlot(
            title: "Latency by percentile",
            description: lines.map { "\($0.name): up to \(($0.points.last?.milliseconds ?? 0).milliseconds)" }
                .joined(separator: "; "),
            ticks: ticks.filter { $0.0 <= nines }.map { ($0.0 / nines, $0.1) }, lines: lines)
        return tag("section") {
            tag("h2") { "Latency by percentile" }
            tag("p") { "From when a request was due, even if it could not be sent then, until its outcome arrived." }
            plot.html
        }
    }
}

extension Results.Setup {
    /// A one-line description of where and when the run took place.
    var description: String {
        let location =
            deployment ?? "\(processors) processors (\(processor)), \(gigabytes) GB, servers on the same machine"
        let replicas = replicas.map { ", \($0) of each service" } ?? ""
        let tariff = tariffRules.map { ", a tariff of \($0) rules" } ?? ""
        return "\(location)\(replicas)\(tariff), \(at)"
    }
}
