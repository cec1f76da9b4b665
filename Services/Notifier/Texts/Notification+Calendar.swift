import CarameloContract
import CarameloSMTP

extension Notification {
    /// 2026-01-01T00:00:00Z. A SEQUENCE has 31 bits, which last 68 years from then.
    private static let epoch = 1_767_225_600

    /// The version of its calendar entry. Replicas share no counter, so it is the time at which the mail was true.
    var calendarSequence: Int {
        // A change may come within the second of the confirmation.
        if kind == .outcome, booking.status == .confirmed, checkedAt == nil { return 0 }
        // A cancellation must win even if the replicas' clocks differ.
        let margin = booking.status == .cancelled ? 86_400 : 0
        return min(max(1, Int(validAt.unixSeconds) - Self.epoch) + margin, Int(Int32.max))
    }

    /// The flight, for the passenger's calendar; nil if there is nothing to enter or to take out.
    func calendarEntry(_ text: MailText, sequence: Int, organizer: MailAddress) -> CalendarEntry? {
        guard kind != .welcome, booking.status != .rejected, booking.flightID != nil else { return nil }
        guard booking.departsAt != nil || booking.status == .cancelled else { return nil }
        var entry = CalendarEntry(
            id: "booking-\(booking.bookingNumber)-\(booking.requestID)@\(organizer.domain)", sequence: sequence,
            date: Int(validAt.unixSeconds), organizer: organizer)
        entry.start = booking.departsAt.map { Int($0.unixSeconds) }
        entry.end = booking.arrivesAt.map { Int($0.unixSeconds) }
        entry.location = booking.origin
        entry.summary = text.calendarTitle
        entry.details = text.calendarDetails
        entry.isCancelled = booking.status == .cancelled
        return entry
    }
}
