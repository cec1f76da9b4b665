import CarameloContract
import CarameloHTML
import CarameloLanguages
import CarameloTime
import CarameloWebPages

/// The part of a flight's page that explains its price: the present step, charts by load and by time, and all steps.
struct PriceStepsView {
    private typealias Step = PriceExplanation.Step

    let prices: PriceExplanation
    let times: RouteTimes
    let context: RequestContext

    /// A longer table is folded, so that the passengers stay in view.
    private static let maxUnfoldedSteps = 6

    @HTMLBuilder var html: HTML {
        if prices.isOutdated {
            let price = context.price(prices.present.price.total)
            tag("p", ["class": "note"]) {
                context.localized(
                    "The price \(price) is not on sale yet. If this lasts, check the page Health.",
                    "El precio de \(price) todavía no está a la venta. Si esto persiste, revise la página Estado.")
            }
        }
        if prices.hasRules {
            tag("section", ["class": "prices"]) {
                tag("h2") {
                    context.localized("The next seat, by the tariff", "El próximo puesto, según las reglas de precios")
                }
                presentStep
                charts
                if prices.steps.count > 1 { table }
                if let end = prices.unlistedFrom.map({ times.short($0, at: .origin) }) {
                    tag("p", ["class": "quiet"]) {
                        context.localized("Further steps follow from \(end).", "Hay más tramos desde el \(end).")
                    }
                }
            }
        }
    }

    private var presentStep: HTML {
        let price = prices.present.price
        let rules = price.rules ?? []
        return tag("dl", ["class": "facts short"]) {
            fact(context.localized("Fare", "Tarifa"), context.price(price.baseFare))
            fact(context.localized("Taxes", "Impuestos"), context.price(price.tax))
            fact(context.localized("Tax on a pet", "Impuesto por mascota"), context.price(price.petTax))
            fact(context.localized("Promotion", "Promoción"), percent(price.promotion))
            tag("div", ["class": "rules"]) {
                tag("dt") { context.localized("Rules", "Reglas") }
                tag("dd") { rules.isEmpty ? context.localized("none", "ninguna") : rules.joined(separator: ", ") }
            }
        }
    }

    private var charts: HTML {
        tag("div", ["class": "pair"]) {
            chart(
                context.localized("Price now, by seats in use", "Precio actual, por puestos en uso"),
                prices.steps.filter { $0.from == nil }, label: \.seatRange)
            chart(
                context.localized("Price of the next seat, by date", "Precio del próximo puesto, por fecha"),
                prices.steps.filter(\.hasNextSeat)
            ) { step in
                step.from.map { context.formatter.short(times.clock(at: .origin).day(of: $0)) } ?? start(of: step)
            }
        }
    }

    private func chart(_ title: String, _ steps: [Step], label: (Step) -> String) -> HTML {
        guard steps.count > 1 else { return HTML() }
        let seats = context.localized("seats", "puestos")
        let bars = steps.map { step in
            BarChart.Bar(
                label: label(step),
                title: "\(start(of: step)), \(seats) \(step.seatRange): \(context.price(step.price.total))",
                value: Double(step.price.total) / 100)
        }
        let marked = steps.firstIndex(where: \.isPresent)
        return tag("figure") {
            tag("figcaption") {
                tag("h3") { title }
                tag("p", ["class": "legend"]) {
                    tag("span", ["class": "of-bar"]) { context.localized("present step", "tramo actual") }
                }
            }
            BarChart(bars: bars, summary: title, marked: marked, axis: context.formatter.short).html
        }
    }

    private var table: HTML {
        let amount = context.formatter.amount
        var numbers: [(heading: String, text: (Step) -> String)] = [
            (context.localized("Seats", "Puestos"), { $0.seatRange }),
            (context.localized("Fare", "Tarifa"), { amount($0.price.baseFare) }),
            (context.localized("Price", "Precio"), { amount($0.price.total) }),
        ]
        if prices.varies(in: \.petTax) {
            numbers.append((context.localized("Tax on a pet", "Impuesto por mascota"), { amount($0.price.petTax) }))
        }
        if prices.varies(in: \.promotion) {
            numbers.append((context.localized("Promotion", "Promoción"), { percent($0.price.promotion) }))
        }
        let count = context.formatter.count(prices.steps.count, "step", "tramo")
        return tag("details", ["open": prices.steps.count > Self.maxUnfoldedSteps ? nil : ""]) {
            tag("summary") { context.localized("\(count), with their rules", "\(count), con sus reglas") }
            tag("table", ["class": "statistics"]) {
                tag("thead") {
                    tag("tr") {
                        tag("th", ["scope": "col"]) { context.localized("From", "Desde") }
                        for number in numbers { tag("th", ["scope": "col", "class": "number"]) { number.heading } }
                        tag("th", ["scope": "col"]) {
                            context.localized("Rules that begin (+) or end (−)", "Reglas que entran (+) o salen (−)")
                        }
                    }
                }
                tag("tbody") {
                    for step in prices.steps {
                        tag("tr", ["aria-current": step.isPresent ? "true" : nil]) {
                            tag("td") { step.beginsPeriod ? start(of: step) : "" }
                            for number in numbers {
                                tag("td", ["class": "number", "data-label": number.heading]) { number.text(step) }
                            }
                            tag("td") { step.ruleChanges }
                        }
                    }
                }
            }
        }
    }

    private func start(of step: Step) -> String {
        step.from.map { times.short($0, at: .origin) } ?? context.localized("now", "ahora")
    }

    private func percent(_ value: Percentage) -> String {
        context.localized("\(value)%", value.description.replacing(".", with: ",") + "\u{a0}%")
    }
}
