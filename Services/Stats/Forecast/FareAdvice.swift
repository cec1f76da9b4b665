import CarameloContract
import CarameloLanguages
import CarameloWebPages

/// Recommends a promotion or a higher fare for a destination, if the whole forecast interval is more than 10 % below or
/// above the usual number of bookings.
struct FareAdvice {
    /// The number of days that advice covers.
    static let days = 28
    /// With a shorter history there is no advice.
    private static let minHistoryDays = 56

    let kind: Advice.Kind
    let expected: Demand.Range
    /// The average number of bookings in a period of the same length, over the last year.
    let usual: Double
    /// The result of a weekly backtest over the last year: how often this advice would have been given (`times`), and
    /// how often it would have been right.
    let trackRecord: (right: Int, times: Int)
    private let historyDays: Int

    init(_ demand: Demand) {
        expected = demand.total
        historyDays = demand.history.count
        usual = Self.usual(demand.history[...])
        guard historyDays >= Self.minHistoryDays else {
            kind = .keep
            trackRecord = (0, 0)
            return
        }
        let kind = Self.kind(expected.low, expected.high, usual)
        self.kind = kind
        let halfWidth = expected.high - expected.expected
        var trackRecord = (right: 0, times: 0)
        let latestFirst = demand.backtestTotals(of: Self.days).reversed()
        for (daysBack, sum) in latestFirst.enumerated() where daysBack.isMultiple(of: 7) {
            let usual = Self.usual(demand.history[..<sum.today])
            guard kind != .keep, Self.kind(sum.forecast - halfWidth, sum.forecast + halfWidth, usual) == kind else {
                continue
            }
            trackRecord.times += 1
            trackRecord.right += (kind == .raise ? sum.actual > usual : sum.actual < usual) ? 1 : 0
        }
        self.trackRecord = trackRecord
    }

    private static func kind(_ low: Double, _ high: Double, _ usual: Double) -> Advice.Kind {
        if high < 0.9 * usual { return .promotion }
        return low > 1.1 * usual ? .raise : .keep
    }

    private static func usual(_ history: ArraySlice<Double>) -> Double {
        let year = history.suffix(365).filter { !$0.isNaN }
        return year.isEmpty ? 0 : year.reduce(0, +) / Double(year.count) * Double(days)
    }

    /// A sentence with the numbers behind the advice.
    var explanation: LocalizedText {
        if historyDays < Self.minHistoryDays {
            let only =
                historyDays == 1
                ? LocalizedText("There is only 1 day", "Solo hay 1 día")
                : LocalizedText("There are only \(historyDays) days", "Solo hay \(historyDays) días")
            return only
                + LocalizedText(
                    " of history; advice needs \(Self.minHistoryDays).",
                    " de historia; para aconsejar hacen falta \(Self.minHistoryDays)."
                )
        }
        func whole(_ number: Double) -> Int { Int(number.rounded()) }
        let low = whole(expected.low)
        let high = whole(expected.high)
        let usual = whole(usual)
        let coming = LocalizedText(
            "\(low) to \(high) bookings are expected in \(Self.days) days",
            "Se esperan de \(low) a \(high) reservas en \(Self.days) días")
        if kind == .keep { return coming + LocalizedText("; \(usual) are usual.", "; lo usual son \(usual).") }
        let trackRecordText =
            trackRecord.times == 0
            ? LocalizedText("In the past year there was no such case.", "En el último año no hubo un caso así.")
            : LocalizedText(
                "In the past year such advice would have been right \(trackRecord.right) of \(trackRecord.times) times.",
                "En el último año este consejo habría acertado \(trackRecord.right) de \(trackRecord.times) veces.")
        let compared =
            kind == .raise
            ? LocalizedText(", more than the usual \(usual). ", ", más que las \(usual) usuales. ")
            : LocalizedText(", fewer than the usual \(usual). ", ", menos que las \(usual) usuales. ")
        return coming + compared + trackRecordText
    }
}

extension Advice.Fare {
    init(_ destination: String, _ advice: FareAdvice) {
        self.init(
            destination: destination, advice: advice.kind, expected: advice.expected.expected, usual: advice.usual,
            why: advice.explanation(in: .english))
    }
}
