import ArgumentParser
import CarameloContract
import CarameloTime

/// The options of `flight schedule` for the values that a flight need not have.
struct FlightDetails: ParsableArguments {
    enum Name: String, ExpressibleByArgument, CaseIterable {
        case origin, arrives
        case baseFare = "base-fare"
        case tax
        case saleEnds = "sale-ends"
    }

    @Option(help: "Where the flight departs.")
    var origin: String?
    @Option(help: ArgumentHelp("The arrival. If omitted, it moves with the departure.", valueName: "time"))
    var arrives: String?
    @Option(help: ArgumentHelp("The flight's own fare, instead of the destination's.", valueName: "pesos"))
    var baseFare: Pesos?
    @Option(help: ArgumentHelp("The flight's own tax, instead of the destination's.", valueName: "pesos"))
    var tax: Pesos?
    @Option(
        help: ArgumentHelp(
            "When the sale ends; by default at the departure. An end within the last day moves with the departure.",
            valueName: "time"))
    var saleEnds: String?
    @Option(help: ArgumentHelp("Remove a value from the flight; can be repeated.", valueName: "name"))
    var remove: [Name] = []

    var isEmpty: Bool { remove.isEmpty && !Name.allCases.contains(where: isGiven) }

    func validate() throws {
        guard let name = remove.first(where: isGiven)?.rawValue else { return }
        throw ValidationError("Give either --\(name) or --remove \(name).")
    }

    func apply(to command: inout FlightSchedule, _ broker: Broker) throws {
        command.origin = update(.origin, origin)
        let arrival = arrives.map { DayMark.removed(from: $0, departure: command.departsAt.local.day) }
        command.arrivesAt = update(.arrives, try broker.validTime(arrival, for: "arrives_at"))
        command.baseFare = update(.baseFare, baseFare?.hundredths)
        command.tax = update(.tax, tax?.hundredths)
        command.saleEndsAt = update(.saleEnds, try broker.validTime(saleEnds, for: "sale_ends_at"))
    }

    private func update<Value>(_ name: Name, _ value: Value?) -> FieldUpdate<Value> {
        value == nil && !remove.contains(name) ? .keep : FieldUpdate(to: value)
    }

    private func isGiven(_ name: Name) -> Bool {
        switch name {
        case .origin: origin != nil
        case .arrives: arrives != nil
        case .baseFare: baseFare != nil
        case .tax: tax != nil
        case .saleEnds: saleEnds != nil
        }
    }
}
