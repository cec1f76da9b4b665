import CarameloClient
import CarameloContract
import CarameloHTML
import CarameloLanguages
import CarameloRuntime
import CarameloWebPages
import CarameloWorkbook

/// Passengers' comments: their statistics by destination and period, and the latest ones.
extension Pages {
    /// Each destination costs one query.
    private static let maxDestinations = 12

    func comments(_ visit: Visit) async throws -> Response {
        let choice = try TimeChoice(visit.query, today: today)
        let query = ReportQuery(
            destination: visit.destination, from: choice.days.lowerBound, to: choice.days.upperBound, by: choice.unit)
        let all = await commentQueries.commentStatistics(query)
        let latest = await queries.read(CommentsQuery(destination: visit.destination, days: choice.days))
        let table = await commentTable(all, choice, visit)
        if let format = visit.query["file"] { return try table.file(format) }
        return visit.page(visit.say("Comments", "Comentarios")) {
            tag("h1") { visit.destination ?? visit.say("Comments", "Comentarios") }
            timeMenu(choice, visit)
            if let statistics = all?.comments {
                tag("p") { summary(statistics, all?.complaints ?? [], visit) }
                tag("p", ["class": "quiet"]) {
                    visit.say(
                        "One comment in four is misclassified, so compare totals, and read the comments themselves.",
                        "Uno de cada cuatro comentarios se interpreta mal: compare las sumas y lea los comentarios.")
                }
                table.html
            } else {
                nothing(
                    all == nil, visit.say("No comments in this period.", "No hay comentarios en este periodo."), visit)
            }
            for comment in latest?.comments.prefix(20) ?? [] {
                tag("blockquote") {
                    tag("p") { comment.text }
                    tag("p", ["class": "quiet"]) {
                        "\(comment.destination), \(time(comment.at))\(comment.rating.map { ", \($0)/5" } ?? "") · "
                        link(visit.say("See the booking", "Ver la reserva"), bookingPath(comment.requestID))
                    }
                }
            }
        }
    }

    private func summary(_ statistics: CommentFigures, _ complaints: [CommentTopic], _ visit: Visit) -> String {
        let topics = complaints.prefix(3).map { $0.name(in: visit.language) }.joined(separator: ", ")
        let why =
            topics.isEmpty
            ? "" : visit.say(" Complaints are mostly about: \(topics).", " Las quejas son sobre todo de: \(topics).")
        return "\(visit.words.count(statistics.count, "comment", "comentario")), balance \(statistics.balance) %." + why
    }

    /// The balance of each month or day; and of each destination, unless one is chosen.
    private func commentTable(_ all: OpinionAnswer?, _ choice: TimeChoice, _ visit: Visit) async -> PageTable {
        var lines = (all?.periods ?? [:]).sorted { $0.key > $1.key }
        if visit.destination == nil {
            let places = (try? await report(choice.days, visit))?.destinations.prefix(Self.maxDestinations) ?? []
            for place in places {
                let query = ReportQuery(
                    destination: place.destination, from: choice.days.lowerBound, to: choice.days.upperBound)
                if let statistics = await commentQueries.commentStatistics(query)?.comments {
                    lines.append((place.destination, statistics))
                }
            }
        }
        return PageTable(
            sheet: Spreadsheet(
                title: visit.say("Comments", "Comentarios"),
                headings: [
                    visit.say("Of", "De"), visit.say("Comments", "Comentarios"), visit.say("Praise", "Elogios"),
                    visit.say("Complaints", "Quejas"), visit.say("Balance, %", "Balance, %"),
                ],
                rows: lines.map { name, statistics in
                    [
                        .text(name), .number(statistics.count), .number(statistics.positive),
                        .number(statistics.negative),
                        .number(statistics.balance),
                    ]
                }), path: "/comments", query: choice.form + ["destination": visit.destination], words: visit.words)
    }
}

extension CommentFigures {
    fileprivate var count: Int { positive + neutral + negative }
    /// The percentage of praise minus that of complaints, from -100 to 100.
    fileprivate var balance: Int { count == 0 ? 0 : (positive - negative) * 100 / count }
}

extension CommentTopic {
    fileprivate func name(in language: Language) -> String {
        let name =
            switch self {
            case .price: Phrase("price", "precio")
            case .punctuality: Phrase("punctuality", "puntualidad")
            case .cancellation: Phrase("cancellation and refunds", "cancelación y reembolsos")
            case .staff: Phrase("staff", "personal")
            case .baggage: Phrase("baggage", "equipaje")
            case .pets: Phrase("pets", "mascotas")
            case .children: Phrase("children", "niños")
            case .comfort: Phrase("comfort", "comodidad")
            case .food: Phrase("food", "comida")
            case .booking: Phrase("booking and payment", "reserva y pago")
            case .airport: Phrase("the airport", "el aeropuerto")
            }
        return name(in: language)
    }
}
