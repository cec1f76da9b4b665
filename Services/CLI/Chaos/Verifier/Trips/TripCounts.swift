import CarameloLanguages
import CarameloModel

/// The results of a run's trips. The property names are keys of `report.json`.
struct TripCounts: Codable, Sendable {
    let trips: Int
    /// The changes, cancellations and exchanges that were refused.
    let refused: Int
    /// The bookings that an exchange has replaced.
    let exchanged: Int
    /// The replies to `query.trip` that were compared.
    let views: Int
    let partial: Int

    init(_ all: [Trip], _ findings: [Verdict.Finding]) {
        let rounds = all.flatMap(\.rounds)
        trips = all.count
        refused = rounds.filter { $0.after != nil }.flatMap(\.replies.values).count { reply in
            if case .refused = reply { true } else { false }
        }
        exchanged = all.flatMap(\.finalState.view.members.values).count { $0.replacedBy != nil }
        views = rounds.flatMap { [$0.during, $0.after] }.count { $0 != nil }
        partial = findings.count { $0.kind == Difference.Kind.partial.rawValue }
    }

    var rows: [Verdict.Counts.Row] {
        [
            ("trips", trips, "Trips that were booked, and then changed, exchanged or cancelled.", false),
            ("trip refusals", refused, "Trip commands that were refused, and must have no effect.", false),
            ("exchanged", exchanged, "Bookings that an exchange has replaced.", false),
            ("trip queries", views, "Replies to query.trip during and after the commands.", false),
            ("half applied", partial, "Trips in a state that no sequence of whole commands explains.", true),
        ]
    }

    /// A summary such as `60 trips, 0 half applied`.
    var sentence: String { "\(NumberFormat.count(trips, "trip")), \(NumberFormat.count(partial)) half applied" }
}
