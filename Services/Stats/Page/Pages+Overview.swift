import CarameloClient
import CarameloContract
import CarameloHTML
import CarameloLanguages
import CarameloRuntime
import CarameloWebPages

extension Pages {
    /// The overview page, with the statistics of the selected period.
    func overview(_ context: RequestContext) async throws -> Response {
        let selection = try PeriodSelection(context.query, today: today)
        let current = try await report(selection.days, context, listsPublishers: true)
        let previous = try await report(selection.comparisonDays, context)
        let chart = try await chart(of: .bookings, selection, context)
        let hasAssistant = await assistant.isRunning(asking: queries.connection)
        return context.page(context.localized("Statistics", "Estadísticas"), refresh: 60) {
            tag("h1") { context.formatter.range(selection.days) }
            tag("div", ["class": "pair"]) {
                searchForm(context)
                if hasAssistant { questionForm(context) }
            }
            loadsLink(context)
            periodMenu(selection, context)
            comparisonMenu(selection, context)
            tag("div", ["id": "live"]) {
                rebuildingNote(current.rebuilding, context)
                tiles(current, previous, selection, context)
                tag("p", ["class": "quiet"]) { Measure.reductionNote(in: context.language) }
                chart
                destinationList(current, previous, selection, context, limit: 8)
                breakdowns(current, selection, context, limit: 8)
            }
            ledgerSection(selection, context) {
                link(RevenueList.title(in: context.language), context.link("/revenue", selection))
            }
        }
    }

    func report(
        _ days: ClosedRange<Day>, _ context: RequestContext, by unit: ReportUnit? = nil, listsPublishers: Bool = false
    ) async throws -> Report {
        let query = ReportQuery(destination: context.destination, from: days.lowerBound, to: days.upperBound, by: unit)
        return try await lag.report(query, listsPublishers: listsPublishers)
    }

    /// The menu of periods, with the selected destination.
    func periodMenu(_ selection: PeriodSelection, _ context: RequestContext) -> HTML {
        tag("div", ["class": "times"]) {
            tag("nav", ["class": "switch", "aria-label": context.localized("Time", "Tiempo")]) {
                for span in PeriodSelection.Span.allCases {
                    let fields = context.query.without("time").without("from").without("to").without("lang")
                    tag(
                        "a",
                        [
                            "href": (fields + ["time": span.rawValue]).link(context.path),
                            "aria-current": span == selection.span ? "true" : nil,
                        ]
                    ) { span.name(in: context.language) }
                }
            }
            tag("form", ["class": "dates", "action": context.path]) {
                hidden("destination", context.destination ?? "")
                hidden("figure", context.query["figure"] ?? "")
                if selection.comparesWithLastYear { hidden("before", "year") }
                dateFields(selection.days, context)
            }
            if let destination = context.destination {
                tag("p", ["class": "note"]) {
                    context.localized("Only \(destination). ", "Solo \(destination). ")
                    link(
                        context.localized("Show all destinations", "Ver todos los destinos"),
                        context.query.without("destination").without("lang").link(context.path))
                    " · "
                    link(context.localized("Flights and fares", "Vuelos y tarifas"), flightsPath(destination))
                }
            }
        }
    }

    /// The date fields and the submit button of a form that selects a period.
    @HTMLBuilder func dateFields(_ days: ClosedRange<Day>, _ context: RequestContext) -> HTML {
        field(context.localized("From", "Desde"), "from", days.lowerBound.description, type: "date")
        field(context.localized("To", "Hasta"), "to", days.upperBound.description, type: "date")
        button(context.localized("Show", "Mostrar"))
    }

    /// Names the comparison period, and links to the alternative comparison.
    func comparisonMenu(_ selection: PeriodSelection, _ context: RequestContext) -> HTML {
        let fields = context.query.without("before").without("lang")
        let range = context.formatter.range(selection.comparisonDays)
        return tag("p", ["class": "note"]) {
            context.localized("Compared with \(range). ", "Comparado con \(range). ")
            link(
                selection.comparesWithLastYear
                    ? context.localized("Compare with the days before", "Comparar con los días anteriores")
                    : context.localized(
                        "Compare with the same days a year before", "Comparar con los mismos días del año anterior"),
                (selection.comparesWithLastYear ? fields : fields + ["before": "year"]).link(context.path))
        }
    }

    /// A warning that the statistics are incomplete; empty if they are complete.
    /// - Parameter isRebuilding: the field `rebuilding` of a reply.
    @HTMLBuilder func rebuildingNote(_ isRebuilding: Bool?, _ context: RequestContext) -> HTML {
        if isRebuilding == true {
            alert(
                context.localized(
                    "The statistics are being rebuilt or lag behind: some bookings are still missing here.",
                    "Las cifras se están recalculando o van atrasadas: todavía faltan algunas reservas."))
        }
    }

    /// A tile for each measure, with its comparison to the previous period. Each tile links to the measure's table.
    private func tiles(_ current: Report, _ previous: Report, _ selection: PeriodSelection, _ context: RequestContext)
        -> HTML
    {
        let currency = context.currency == .cop ? "pesos (COP)" : context.currency.code
        return tag("ul", ["class": "tiles"]) {
            for measure in Measure.allCases {
                let value = measure.value(in: current)
                let earlier = measure.value(in: previous)
                tag("li") {
                    tag("a", ["href": context.link("/rows", selection, ["figure": measure.rawValue])]) {
                        tag("span", ["class": "name"]) {
                            measure.name(in: context.language)
                            if measure.isAmount { context.localized(", in ", ", en ") + currency }
                        }
                        tag("strong") { measure.text(value, context.formatter) }
                        if measure == .revenue { tag("span", ["class": "parts"]) { includedTaxes(current, context) } }
                        tag("span", ["class": "before"]) {
                            comparison(value, earlier, selection, context)
                            context.localized("before: ", "antes: ") + measure.text(earlier, context.formatter)
                        }
                    }
                }
            }
        }
    }

    /// Says how much of the revenue is taxes and pet fees.
    private func includedTaxes(_ report: Report, _ context: RequestContext) -> String {
        guard let tax = report.netTax, let petTax = report.netPetTax else {
            return context.localized(
                "includes taxes and pet fees, which are not counted separately yet",
                "incluye impuestos y tasas por mascota, que aún no se han contado por separado")
        }
        let taxes = context.formatter.amount(tax)
        let fees = context.formatter.amount(petTax)
        return context.localized(
            "includes \(taxes) of taxes and \(fees) of pet fees",
            "incluye \(taxes) de impuestos y \(fees) de tasas por mascota")
    }

    /// The change in percent. It is omitted for today, which is incomplete. It is also omitted if the previous value is
    /// less than a tenth of the current value, because that period probably predates most of the data.
    private func comparison(_ current: Int, _ previous: Int, _ selection: PeriodSelection, _ context: RequestContext)
        -> String
    {
        guard previous > 0, previous >= current / 10, selection.days != selection.today...selection.today else {
            return ""
        }
        let change = Double(current - previous) / Double(previous)
        let size = context.formatter.percent(abs(change))
        return change >= 0.005 ? "▲ \(size), " : change <= -0.005 ? "▼ \(size), " : "= "
    }
}
