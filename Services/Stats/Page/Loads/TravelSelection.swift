import CarameloContract
import CarameloLanguages
import CarameloWebPages

/// The days of departure and the destination that the URL of the page of loads selects.
struct TravelSelection {
    enum Span: String, CaseIterable {
        case past, week, fortnight, month

        var name: LocalizedText {
            switch self {
            case .past: LocalizedText("Past 30 days", "Últimos 30 días")
            case .week: LocalizedText("Next 7 days", "Próximos 7 días")
            case .fortnight: LocalizedText("Next 14 days", "Próximos 14 días")
            case .month: LocalizedText("Next 30 days", "Próximos 30 días")
            }
        }

        fileprivate func days(from today: Day) -> ClosedRange<Day> {
            switch self {
            case .past: today.advanced(by: -30)...today.advanced(by: -1)
            case .week: today...today.advanced(by: 6)
            case .fortnight: today...today.advanced(by: 13)
            case .month: today...today.advanced(by: 29)
            }
        }
    }

    /// The number of days whose flights are ranked. Each of these flights must be read with its price.
    private static let maxComingDays = 31

    /// Nil for custom dates.
    let span: Span?
    let days: ClosedRange<Day>
    let destination: String?
    /// The first days of the period that are not over; nil if the period is in the past.
    let comingDays: ClosedRange<Day>?

    /// - Throws: a `CommandReply` for dates that can't be read.
    init(_ context: RequestContext, today: Day) throws(CommandReply) {
        let dates = try PeriodSelection(context.query, today: today)
        span = dates.span == nil ? nil : context.query["time"].flatMap(Span.init) ?? .fortnight
        days = span?.days(from: today) ?? dates.days
        destination = context.destination
        let first = max(days.lowerBound, today)
        let last = min(days.upperBound, first.advanced(by: Self.maxComingDays - 1))
        comingDays = first <= last ? first...last : nil
    }

    /// The URL parameters that select the same days and destination.
    var form: Form { ["from": "\(days.lowerBound)", "to": "\(days.upperBound)", "destination": destination] }
}
