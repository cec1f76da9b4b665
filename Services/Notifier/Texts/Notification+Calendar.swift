import CarameloContract
import CarameloSMTP

extension Notification {
    /// 2026-01-01T00:00:00Z. A calendar entry's `SEQUENCE` has 31 bits, which hold 68 years of seconds from this time.
    private static let epoch = 1_767_225_600

    /// The version (`SEQUENCE`) of the mail's calendar entry. Replicas share no counter, so the version is the
    /// database's time at which the contents were current.
    var calendarSequence: Int {
        // A new confirmation has version 0, so that a change in the same second still replaces it.
        if kind == .outcome, booking.status == .confirmed, checkedAt == nil { return 0 }
        // A cancellation must have the highest version, even if the clock was set back.
        let margin = booking.status == .cancelled ? 86_400 : 0
        return min(max(1, Int(validAt.unixSeconds) - Self.epoch) + margin, Int(Int32.max))
    }

    /// The entry for the passenger's calendar; nil if there is no flight to add or to remove.
    func calendarEntry(_ style: MailStyle, sequence: Int, organizer: MailAddress) -> CalendarEntry? {
        guard kind != .welcome, booking.status != .rejected, booking.flightID != nil else { return nil }
        guard booking.departsAt != nil || booking.status == .cancelled else { return nil }
        var entry = CalendarEntry(
            id: "booking-\(booking.bookingNumber)-\(booking.requestID)@\(organizer.domain)", sequence: sequence,
            date: Int(validAt.unixSeconds), organizer: organizer)
        entry.start = booking.departsAt.map { Int($0.unixSeconds) }
        entry.end = booking.arrivesAt.map { Int($0.unixSeconds) }
        entry.location = booking.origin
        entry.summary = withoutUnknownNames.calendarTitle(style.wording)
        entry.details = withoutUnknownNames.calendarDetails(style)
        entry.isCancelled = booking.status == .cancelled
        return entry
    }

    private func calendarTitle(_ wording: any Wording) -> String {
        let mark =
            switch booking.displayStatus {
            case .confirmed, .rejected: ""
            case .cancelled: wording.cancelledMark + " "
            case .replaced: wording.heading(.replaced).uppercased() + ": "
            }
        return mark + wording.calendarTitle(booking) + (name.map { " (\($0))" } ?? "")
    }

    /// The description of the calendar entry. It has no price, because calendars are often shared.
    private func calendarDetails(_ style: MailStyle) -> [String] {
        let details: [Detail] = [.number, .passenger, .origin, .destination, .flight, .departure, .arrival]
        return MailText.rows(details, of: self, style).map(\.line) + MailText.help(booking, style)
    }
}
