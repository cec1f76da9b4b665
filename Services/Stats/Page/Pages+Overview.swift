import CarameloClient
import CarameloContract
import CarameloHTML
import CarameloLanguages
import CarameloRuntime
import CarameloWebPages

extension Pages {
    /// The statistics of some days at a glance.
    func overview(_ visit: Visit) async throws -> Response {
        let choice = try TimeChoice(visit.query, today: today)
        let now = try await report(choice.days, visit, listsPublishers: true)
        let before = try await report(choice.before, visit)
        let chart = try await chart(of: .bookings, choice, visit)
        let hasAssistant = await assistant.isRunning(asking: queries.connection)
        return visit.page(visit.say("Statistics", "Estadísticas"), refresh: 60) {
            tag("h1") { visit.words.range(choice.days) }
            tag("div", ["class": "pair"]) {
                searchForm(visit)
                if hasAssistant { questionForm(visit) }
            }
            timeMenu(choice, visit)
            comparisonMenu(choice, visit)
            tag("div", ["id": "live"]) {
                rebuildingNote(now.rebuilding, visit)
                tiles(now, before, choice, visit)
                tag("p", ["class": "quiet"]) { Measure.reductionNote(in: visit.language) }
                chart
                destinationList(now, before, choice, visit, limit: 8)
                breakdowns(now, choice, visit, limit: 8)
            }
            ledgerSection(choice, visit) { link(RevenueList.title(in: visit.language), visit.link("/revenue", choice)) }
        }
    }

    func report(
        _ days: ClosedRange<Day>, _ visit: Visit, by unit: ReportUnit? = nil, listsPublishers: Bool = false
    ) async throws -> Report {
        let query = ReportQuery(destination: visit.destination, from: days.lowerBound, to: days.upperBound, by: unit)
        return try await projection.report(query, listsPublishers: listsPublishers)
    }

    /// The menu of periods, with the selected destination.
    func timeMenu(_ choice: TimeChoice, _ visit: Visit) -> HTML {
        tag("div", ["class": "times"]) {
            tag("nav", ["class": "switch", "aria-label": visit.say("Time", "Tiempo")]) {
                for span in TimeChoice.Span.allCases {
                    let fields = visit.query.without("time").without("from").without("to").without("lang")
                    tag(
                        "a",
                        [
                            "href": (fields + ["time": span.rawValue]).link(visit.path),
                            "aria-current": span == choice.span ? "true" : nil,
                        ]
                    ) { span.name(in: visit.language) }
                }
            }
            tag("form", ["class": "dates", "action": visit.path]) {
                hidden("destination", visit.destination ?? "")
                hidden("figure", visit.query["figure"] ?? "")
                if choice.looksBackAYear { hidden("before", "year") }
                dateFields(choice.days, visit)
            }
            if let destination = visit.destination {
                tag("p", ["class": "note"]) {
                    visit.say("Only \(destination). ", "Solo \(destination). ")
                    link(
                        visit.say("Show all destinations", "Ver todos los destinos"),
                        visit.query.without("destination").without("lang").link(visit.path))
                    " · "
                    link(visit.say("Flights and fares", "Vuelos y tarifas"), flightsPath(destination))
                }
            }
        }
    }

    /// The fields and the button of a form that chooses days.
    @HTMLBuilder func dateFields(_ days: ClosedRange<Day>, _ visit: Visit) -> HTML {
        field(visit.say("From", "Desde"), "from", days.lowerBound.description, type: "date")
        field(visit.say("To", "Hasta"), "to", days.upperBound.description, type: "date")
        button(visit.say("Show", "Mostrar"))
    }

    /// Says which days the statistics are compared with, and offers others.
    func comparisonMenu(_ choice: TimeChoice, _ visit: Visit) -> HTML {
        let fields = visit.query.without("before").without("lang")
        let range = visit.words.range(choice.before)
        return tag("p", ["class": "note"]) {
            visit.say("Compared with \(range). ", "Comparado con \(range). ")
            link(
                choice.looksBackAYear
                    ? visit.say("Compare with the days before", "Comparar con los días anteriores")
                    : visit.say(
                        "Compare with the same days a year before", "Comparar con los mismos días del año anterior"),
                (choice.looksBackAYear ? fields : fields + ["before": "year"]).link(visit.path))
        }
    }

    /// - Parameter isRebuilding: the field `rebuilding` of a reply.
    @HTMLBuilder func rebuildingNote(_ isRebuilding: Bool?, _ visit: Visit) -> HTML {
        if isRebuilding == true {
            alert(
                visit.say(
                    "The statistics are being rebuilt: some bookings are still missing here.",
                    "Las cifras se están recalculando: todavía faltan algunas reservas."))
        }
    }

    /// A tile for each measure, compared with the previous period. It links to the measure's rows.
    private func tiles(_ now: Report, _ before: Report, _ choice: TimeChoice, _ visit: Visit) -> HTML {
        let currency = visit.currency == .cop ? "pesos (COP)" : visit.currency.code
        return tag("ul", ["class": "tiles"]) {
            for measure in Measure.allCases {
                let value = measure.value(in: now)
                let earlier = measure.value(in: before)
                tag("li") {
                    tag("a", ["href": visit.link("/rows", choice, ["figure": measure.rawValue])]) {
                        tag("span", ["class": "name"]) {
                            measure.name(in: visit.language)
                            if measure.isAmount { visit.say(", in ", ", en ") + currency }
                        }
                        tag("strong") { measure.text(value, visit.words) }
                        tag("span", ["class": "before"]) {
                            comparison(value, earlier, choice, visit)
                            visit.say("before: ", "antes: ") + measure.text(earlier, visit.words)
                        }
                    }
                }
            }
        }
    }

    /// The change in percent. It is omitted for today, which is incomplete. It is also omitted if the previous period
    /// had less than a tenth, since that period probably predates most records.
    private func comparison(_ now: Int, _ before: Int, _ choice: TimeChoice, _ visit: Visit) -> String {
        guard before > 0, before >= now / 10, choice.days != choice.today...choice.today else { return "" }
        let change = Double(now - before) / Double(before)
        let size = visit.words.percent(abs(change))
        return change >= 0.005 ? "▲ \(size), " : change <= -0.005 ? "▼ \(size), " : "= "
    }
}
