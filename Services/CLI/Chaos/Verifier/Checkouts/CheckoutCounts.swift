import CarameloLanguages
import CarameloModel

/// The results of a run's checkouts. The property names are keys of `report.json`.
struct CheckoutCounts: Codable, Sendable {
    let customers: Int
    let holdsGranted: Int
    let holdsRefused: Int
    let holdsReleased: Int
    let holdsAbandoned: Int
    /// The purchases whose hold was certainly valid.
    let guaranteed: Int
    let oversold: Int
    let dishonoured: Int
    let mispriced: Int
    let blocked: Int

    init(_ checkouts: [Checkout], _ findings: [Verdict.Finding]) {
        func count(_ kind: Difference.Kind) -> Int { findings.count { $0.kind == kind.rawValue } }
        let granted = checkouts.filter { $0.hold?.reply.fares != nil }
        customers = checkouts.count
        holdsGranted = granted.count
        holdsRefused = checkouts.count { $0.hold != nil } - granted.count
        holdsReleased = granted.count { $0.hold?.release != nil }
        holdsAbandoned = granted.count { $0.hold?.release == nil && $0.purchase == nil }
        guaranteed = checkouts.count(where: \.isGuaranteed)
        oversold = count(.oversold)
        dishonoured = count(.dishonoured)
        mispriced = count(.mispriced)
        blocked = count(.blocked)
    }

    var rows: [Verdict.Counts.Row] {
        [
            ("checkouts", customers, "Customers who competed for scarce seats, with or without a hold.", false),
            ("holds granted", holdsGranted, "Holds that got all their seats.", false),
            ("holds refused", holdsRefused, "Holds that got no seats.", false),
            ("holds released", holdsReleased, "Granted holds that the shop released.", false),
            ("holds abandoned", holdsAbandoned, "Granted holds that were left to expire.", false),
            ("guaranteed", guaranteed, "Requests and groups whose hold was certainly still valid.", false),
            ("oversold", oversold, "Flights with more sold and held seats than they have.", true),
            ("dishonoured", dishonoured, "Requests that did not get the seat or the fare of a valid hold.", true),
            ("mispriced", mispriced, "Bookings at another price than expected, and holds at a wrong fare.", true),
            ("blocked", blocked, "Refusals despite free seats, and flights whose seats stayed held.", true),
        ]
    }

    /// A summary such as `60 checkouts, 0 oversold, 0 dishonoured, 0 mispriced, 0 blocked`.
    var sentence: String {
        let violations = rows.filter(\.mustBeZero).map { "\(NumberFormat.count($0.number)) \($0.name)" }
        return ([NumberFormat.count(customers, "checkout")] + violations).joined(separator: ", ")
    }
}
