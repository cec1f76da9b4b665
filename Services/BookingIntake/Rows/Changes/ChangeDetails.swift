import CarameloContract

/// The contents of the column `booking_changes.details`: the values before and after a change. An erasure removes the
/// personal values.
struct ChangeDetails: Codable, Sendable {
    var before: HistoryStep.Details?
    var after: HistoryStep.Details?

    var json: String { String(decoding: JSON.encode(self), as: UTF8.self) }
}

extension ChangeDetails {
    init(_ change: NewChange) {
        var before = change.before
        var after = PassengerDetails()
        for field in change.before.fields {
            if before[field] == "" { before[field] = nil }
            after[field] = change.booking.details[field]
        }
        if before.departsAt != nil || change.before.flightID == "" { after.departsAt = change.booking.departsAt }
        if before.arrivesAt != nil || change.addsArrival { after.arrivesAt = change.booking.schedule?.arrivesAt }
        self.init(before: before, after: after)
    }

    init?(json: String) {
        guard let decoded = try? JSON.decode(Self.self, from: Array(json.utf8)) else { return nil }
        self = decoded
    }
}
