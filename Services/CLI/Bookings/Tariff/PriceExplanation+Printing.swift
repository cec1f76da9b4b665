import CarameloClient
import CarameloCommandLine
import CarameloContract
import CarameloLanguages
import CarameloTime

extension QueryClient {
    /// Prints the steps of a flight's price and the rules behind them. Prints nothing if no rule affects the flight, or
    /// if the login may not see the tariff.
    func explainPrice(of flight: Flight) async {
        switch await ask(PricesQuery(explaining: PricedFlight(flight.terms))) {
        case .success(let list):
            list.flights.first.flatMap { PriceExplanation(flight, $0) }?.write(at: flight.airports.origin)
        case .failure(.outOfScope), .failure(.unanswered(.refused)), .failure(.unanswered(.nobodyServes)):
            break
        case .failure(let failure):
            Output.error.line(
                "bookings: pricing has not reported the price steps: \(failure.explanation.printable). "
                    + "Run `bookings health`.")
        }
    }
}

extension PriceExplanation {
    fileprivate func write(at origin: Airport) {
        let output = Output.standard
        if hasRules {
            output.line()
            output.line("The next seat, by the tariff:")
            presentFacts.write(to: output, indent: 4)
        }
        if steps.count > 1 {
            output.line()
            table(at: origin).write(to: output)
        }
        if let unlistedFrom { output.line("Further steps follow from \(origin.labeled(unlistedFrom)).") }
        if isOutdated {
            output.line(
                output.styled("The price \(Installation.amount(present.price.total)) is not on sale yet.", .yellow)
                    + " If this lasts, run `bookings health`.")
        }
    }

    private var presentFacts: Table {
        let price = present.price
        var facts = Table([.text(""), .text("")])
        facts.add(["Fare", .init(Installation.amount(price.baseFare))])
        facts.add(["Tax", .init(Installation.amount(price.tax))])
        facts.add(["Pet fee", .init(Installation.amount(price.petTax))])
        facts.add(["Promotion", "\(price.promotion) %"])
        let rules = price.rules ?? []
        facts.add(["Rules", .init(rules.isEmpty ? "none" : rules.joined(separator: ", "))])
        return facts
    }

    private func table(at origin: Airport) -> Table {
        var numbers: [(heading: String, text: (PriceStep) -> String)] = [
            ("FARE", { Installation.amount($0.baseFare) }), ("PRICE", { Installation.amount($0.total) }),
        ]
        if varies(in: \.petTax) { numbers.append(("PET FEE", { Installation.amount($0.petTax) })) }
        if varies(in: \.promotion) { numbers.append(("PROMOTION", { "\($0.promotion) %" })) }
        var table = Table(
            [.text(""), .text("FROM"), .number("SEATS")] + numbers.map { .number($0.heading) } + [.text("RULES")])
        for step in steps {
            let from = step.beginsPeriod ? step.from.map { origin.wallTime($0).description } ?? "now" : ""
            var texts = [step.isPresent ? "→" : "", from, step.seatRange]
            texts += numbers.map { $0.text(step.price) } + [step.ruleChanges]
            table.add(texts.map { Table.Cell($0, step.isPresent ? .bold : nil) })
        }
        return table
    }
}
