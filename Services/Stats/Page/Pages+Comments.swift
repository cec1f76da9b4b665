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

    func comments(_ context: RequestContext) async throws -> Response {
        let selection = try PeriodSelection(context.query, today: today)
        let query = ReportQuery(
            destination: context.destination, from: selection.days.lowerBound, to: selection.days.upperBound,
            by: selection.unit)
        let all = await commentQueries.commentStatistics(query)
        let latest = await queries.read(CommentsQuery(destination: context.destination, days: selection.days))
        let table = await commentTable(all, selection, context)
        if let format = context.query["file"] { return try table.file(format) }
        return context.page(context.localized("Comments", "Comentarios")) {
            tag("h1") { context.destination ?? context.localized("Comments", "Comentarios") }
            periodMenu(selection, context)
            if let statistics = all?.comments {
                tag("p") { summary(statistics, all?.complaints ?? [], context) }
                tag("p", ["class": "quiet"]) {
                    context.localized(
                        "One comment in four is misclassified, so compare totals, and read the comments themselves.",
                        "Uno de cada cuatro comentarios se interpreta mal: compare las sumas y lea los comentarios.")
                }
                table.html
            } else {
                emptyState(
                    noReply: all == nil,
                    context.localized("No comments in this period.", "No hay comentarios en este periodo."),
                    context)
            }
            for comment in latest?.comments.prefix(20) ?? [] {
                tag("blockquote") {
                    tag("p") { comment.text }
                    tag("p", ["class": "quiet"]) {
                        "\(comment.destination), \(time(comment.at))\(comment.rating.map { ", \($0)/5" } ?? "") · "
                        link(context.localized("See the booking", "Ver la reserva"), bookingPath(comment.requestID))
                    }
                }
            }
        }
    }

    private func summary(_ statistics: CommentFigures, _ complaints: [CommentTopic], _ context: RequestContext)
        -> String
    {
        let topics = complaints.prefix(3).map { $0.name(in: context.language) }.joined(separator: ", ")
        let complaintsText =
            topics.isEmpty
            ? ""
            : context.localized(" Complaints are mostly about: \(topics).", " Las quejas son sobre todo de: \(topics).")
        return "\(context.formatter.count(statistics.count, "comment", "comentario")), balance \(statistics.balance) %."
            + complaintsText
    }

    /// The table with the balance of comments for each period and, unless a destination is selected, for each
    /// destination.
    private func commentTable(_ all: OpinionAnswer?, _ selection: PeriodSelection, _ context: RequestContext) async
        -> PageTable
    {
        var lines = (all?.periods ?? [:]).sorted { $0.key > $1.key }
        if context.destination == nil {
            let topDestinations =
                (try? await report(selection.days, context))?.destinations.prefix(Self.maxDestinations) ?? []
            for line in topDestinations {
                let query = ReportQuery(
                    destination: line.destination, from: selection.days.lowerBound, to: selection.days.upperBound)
                if let statistics = await commentQueries.commentStatistics(query)?.comments {
                    lines.append((line.destination, statistics))
                }
            }
        }
        return PageTable(
            sheet: Spreadsheet(
                title: context.localized("Comments", "Comentarios"),
                headings: [
                    context.localized("Of", "De"), context.localized("Comments", "Comentarios"),
                    context.localized("Praise", "Elogios"),
                    context.localized("Complaints", "Quejas"), context.localized("Balance, %", "Balance, %"),
                ],
                rows: lines.map { name, statistics in
                    [
                        .text(name), .number(statistics.count), .number(statistics.positive),
                        .number(statistics.negative),
                        .number(statistics.balance),
                    ]
                }), path: "/comments", query: selection.form + ["destination": context.destination],
            formatter: context.formatter)
    }
}

extension CommentFigures {
    fileprivate var count: Int { positive + neutral + negative }
    /// The percentage of positive comments minus the percentage of negative comments, from -100 to 100.
    fileprivate var balance: Int { count == 0 ? 0 : (positive - negative) * 100 / count }
}

extension CommentTopic {
    fileprivate func name(in language: Language) -> String {
        let name =
            switch self {
            case .price: LocalizedText("price", "precio")
            case .punctuality: LocalizedText("punctuality", "puntualidad")
            case .cancellation: LocalizedText("cancellation and refunds", "cancelación y reembolsos")
            case .staff: LocalizedText("staff", "personal")
            case .baggage: LocalizedText("baggage", "equipaje")
            case .pets: LocalizedText("pets", "mascotas")
            case .children: LocalizedText("children", "niños")
            case .comfort: LocalizedText("comfort", "comodidad")
            case .food: LocalizedText("food", "comida")
            case .booking: LocalizedText("booking and payment", "reserva y pago")
            case .airport: LocalizedText("the airport", "el aeropuerto")
            }
        return name(in: language)
    }
}
