import CarameloContract

/// What this replica has recently told passengers. It only prevents needless and misleading mails: a replica without
/// this memory sends more mails, never fewer.
struct MailMemory: Sendable {
    /// A message that a mail conveys in addition to the booking's values.
    private enum Highlight { case confirmation, earlierDeparture, cancelledFlight }

    private struct LastMail {
        /// The booking's fingerprint; nil if the mail has turned out to be misleading.
        var fingerprint: UInt64?
        let validAt: Timestamp
        let highlights: Set<Highlight>
        let sequence: Int
        let departure: Timestamp?
        /// The former departure, if the mail has warned that the new departure is earlier.
        let earlierThan: Timestamp?
    }

    private struct Departure: Hashable {
        let requestID: String
        let time: Timestamp?
    }

    private enum Result { case sent, inDoubt }

    /// By the id of an event or of a mail.
    private var results = Recent<String, Result>(capacity: 20_000)
    /// By request id. Welcome mails are ignored.
    private var lastMails = Recent<String, LastMail>()
    /// For each departure that no mail has announced, the departure that the passenger knows instead. An entry applies
    /// only to events up to `until`, because the same departure may be set and announced again later.
    private var skippedDepartures = Recent<Departure, (known: Timestamp, until: Timestamp?)>()

    func hasSent(_ id: String) -> Bool { results[id] == .sent }

    func mayHaveSent(_ id: String) -> Bool { results[id] == .inDoubt }

    func hasMail(about requestID: String) -> Bool { lastMails[requestID] != nil }

    /// Whether the last mail about the booking is not older than `time` and has the same contents.
    func covers(_ mail: Notification, since time: Timestamp) -> Bool {
        guard mail.kind != .welcome, mail.kind != .resent, let last = lastMails[mail.booking.requestID] else {
            return false
        }
        return last.fingerprint == mail.booking.fingerprint && last.validAt >= time
            && last.highlights.isSuperset(of: Self.highlights(of: mail))
    }

    /// The version (`SEQUENCE`) of a mail's calendar entry. It increases even if two mails are sent in the same second.
    func calendarSequence(of part: Notification) -> Int {
        max(part.calendarSequence, lastMails[part.booking.requestID].map { $0.sequence + 1 } ?? 0)
    }

    /// Records a mail that the server has accepted.
    mutating func recordSent(_ mail: Notification, for eventID: String, sequences: [Int]) {
        results[eventID] = .sent
        for (part, sequence) in zip(mail.parts, sequences) where part.kind != .welcome {
            let booking = part.booking
            let fingerprint = booking.fingerprint
            var highlights = Self.highlights(of: part)
            if let last = lastMails[booking.requestID], last.fingerprint == fingerprint {
                highlights.formUnion(last.highlights)
            }
            results[part.id] = .sent
            lastMails[booking.requestID] = LastMail(
                fingerprint: fingerprint, validAt: part.validAt, highlights: highlights, sequence: sequence,
                departure: booking.departsAt, earlierThan: part.secondsEarlier == nil ? nil : part.before.departsAt)
        }
    }

    /// Records a mail that the server may or may not have accepted, so that the passenger's last mail is unknown.
    mutating func recordDoubt(about mail: Notification, for eventID: String) {
        results[eventID] = .inDoubt
        for part in mail.parts { lastMails[part.booking.requestID] = nil }
    }

    /// Records that the departure in a rescheduling event will not be announced.
    /// - Parameter time: when the booking was found to have another departure; nil if the departure is in the past.
    mutating func skipDeparture(of event: Notification, replacedAt time: Timestamp? = nil) {
        guard event.kind == .change(.flightRescheduled) else { return }
        let skipped = Departure(requestID: event.booking.requestID, time: event.booking.departsAt)
        if time != nil, let last = lastMails[skipped.requestID] {
            // The mail about the next change has overtaken this event, and has compared with the skipped departure.
            if last.earlierThan == skipped.time { lastMails[skipped.requestID]?.fingerprint = nil }
            if last.departure == skipped.time { return }
        }
        if let known = event.before.departsAt { skippedDepartures[skipped] = (known, time) }
    }

    /// If the event's former departure was never announced, replaces it with the departure that the passenger knows.
    func withKnownDeparture(_ event: Notification) -> Notification {
        guard case .change = event.kind, let former = event.before.departsAt,
            let entry = skippedDepartures[Departure(requestID: event.booking.requestID, time: former)],
            event.occurredAt <= entry.until ?? event.occurredAt
        else { return event }
        var event = event
        event.before.departsAt = entry.known == event.booking.departsAt ? nil : entry.known
        return event
    }

    private static func highlights(of mail: Notification) -> Set<Highlight> {
        var highlights: Set<Highlight> = []
        if mail.isConfirmation { highlights.insert(.confirmation) }
        if mail.secondsEarlier != nil { highlights.insert(.earlierDeparture) }
        if mail.isRebooking { highlights.insert(.cancelledFlight) }
        return highlights
    }
}
