import ArgumentParser
import CarameloContract
import CarameloTime

/// The options of `flight schedule` for a flight's optional values.
struct FlightDetails: ParsableArguments {
    enum Name: String, ExpressibleByArgument, CaseIterable {
        case origin, arrives
        case baseFare = "base-fare"
        case tax
        case petTax = "pet-tax"
        case saleEnds = "sale-ends"
    }

    @Option(help: "Where the flight departs.")
    var origin: String?
    @Option(
        help: ArgumentHelp(
            "The arrival in the destination's time. If omitted, it moves with the departure.", valueName: "time"))
    var arrives: String?
    @Option(
        help: ArgumentHelp("The flight's own fare, instead of the tariff's or the destination's.", valueName: "amount"))
    var baseFare: TypedAmount?
    @Option(
        help: ArgumentHelp("The flight's own tax, instead of the tariff's or the destination's.", valueName: "amount"))
    var tax: TypedAmount?
    @Option(
        help: ArgumentHelp(
            "The flight's own pet fee, instead of the tariff's or the destination's.", valueName: "amount"))
    var petTax: TypedAmount?
    @Option(
        help: ArgumentHelp(
            "When the sale ends; by default at the departure. An end within the last day moves with the departure.",
            valueName: "time"))
    var saleEnds: String?
    @Option(help: ArgumentHelp("Remove a value from the flight; can be repeated.", valueName: "name"))
    var remove: [Name] = []

    /// The option for each ``FlightAmount``. ArgumentParser needs a declared property for every option.
    var amounts: [(name: Name, amount: FlightAmount, typed: TypedAmount?)] {
        [(.baseFare, .baseFare, baseFare), (.tax, .tax, tax), (.petTax, .petTax, petTax)]
    }

    var isEmpty: Bool { remove.isEmpty && !Name.allCases.contains(where: isGiven) }

    func validate() throws {
        guard let name = remove.first(where: isGiven)?.rawValue else { return }
        throw ValidationError("Give either --\(name) or --remove \(name).")
    }

    /// Whether any of the times needs a time zone to be read. That includes an arrival such as `06:35 +1`, whose day is
    /// relative to the local day of the departure.
    func hasLocalTimes(_ broker: Broker) throws -> Bool {
        let isArrivalLocal = try broker.isLocalTime(arrives, for: "arrives_at") || arrives.flatMap(DayMark.init) != nil
        return try broker.isLocalTime(saleEnds, for: "sale_ends_at") || isArrivalLocal
    }

    var originUpdate: FieldUpdate<String> { update(.origin, origin) }

    /// - Parameter departure: the departure after the command, to which an arrival such as `06:35 +1` is relative.
    func apply(to command: inout FlightSchedule, departure: Timestamp, at airports: FlightAirports, _ broker: Broker)
        async throws
    {
        command.origin = originUpdate
        if arrives.flatMap(DayMark.init) != nil, airports.origin.clock == nil {
            throw Broker.missingZone(of: airports.origin)
        }
        let day = airports.origin.shownClock.day(of: departure)
        let arrival = arrives.map { DayMark.removed(from: $0, departure: day) }
        command.arrivesAt = update(.arrives, try broker.validTime(arrival, at: airports.destination, for: "arrives_at"))
        for (name, amount, typed) in amounts {
            let value = try await typed?.hundredths(of: "--\(name.rawValue)", broker)
            command[keyPath: amount.inSchedule] = update(name, value)
        }
        command.saleEndsAt = update(.saleEnds, try broker.validTime(saleEnds, at: airports.origin, for: "sale_ends_at"))
    }

    private func update<Value>(_ name: Name, _ value: Value?) -> FieldUpdate<Value> {
        value == nil && !remove.contains(name) ? .keep : FieldUpdate(to: value)
    }

    private func isGiven(_ name: Name) -> Bool {
        switch name {
        case .origin: origin != nil
        case .arrives: arrives != nil
        case .saleEnds: saleEnds != nil
        default: amounts.contains { $0.name == name && $0.typed != nil }
        }
    }
}
