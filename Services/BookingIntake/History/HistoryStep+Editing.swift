import CarameloContract
import CarameloRuntime

extension HistoryStep {
    init(_ kind: Kind, at time: Timestamp, by author: String? = nil, reason: String?) {
        self.init(kind, at: time)
        by = author
        self.reason = reason
    }

    init(_ kind: Kind, at time: Timestamp, by author: String?) { self.init(kind, at: time, by: author, reason: nil) }

    /// Whether the step changes the e-mail address. Both sides are checked, because an erasure may have removed either
    /// address.
    var changesAddress: Bool { before?.email != nil || after?.email != nil }

    /// The step with its time raised to `time`, if it is earlier.
    func notBefore(_ time: Timestamp) -> HistoryStep {
        guard at < time else { return self }
        var later = HistoryStep(step, at: time, by: by, reason: reason)
        later.before = before
        later.after = after
        later.mail = mail
        return later
    }

    /// The step as a publisher may see it.
    func shown(to publisher: String?) -> HistoryStep {
        var step = self
        step.by = AuthorName.shown(by, to: publisher)
        return step
    }
}

extension BookingChanged.Before {
    init(_ passengerName: String?, _ email: String?, _ flightID: String?) {
        self.init()
        self.passengerName = passengerName
        self.email = email
        self.flightID = flightID
    }

}
