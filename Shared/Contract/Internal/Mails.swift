/// From booking-intake to notifier: `booking.resend` has asked for a mail.
package struct MailRequest: Codable, Sendable, Equatable, RangeChecked {
    /// Tells this mail from the booking's others. It is the same if the command is redelivered.
    package let id: String
    /// The booking as `query.booking` has it.
    package let booking: BookingOutcome

    package init(id: String, booking: BookingOutcome) {
        self.id = id
        self.booking = booking
    }

    var isInRange: Bool { Text.fits(id, 1...200) && booking.isInRange }
}

extension BookingOutcome {
    /// Whether the airline has cancelled the booking, with its flight. The passenger's mail is urgent.
    package var isCausedByAirline: Bool { status == .cancelled && reason == .flightCancelled }
}

extension BookingChanged.Reason {
    /// Whether the airline has made the change. The passenger's mail is urgent.
    package var isCausedByAirline: Bool { self != .requested }
}

/// From notifier to booking-intake: what has become of mails, for the history of their bookings.
package struct MailReports: Codable, Sendable, Equatable, RangeChecked {
    /// The most reports in a message.
    package static let maxCount = 64

    package let mails: [MailReport]

    package init(mails: [MailReport]) { self.mails = mails }

    var isInRange: Bool { mails.count <= Self.maxCount && mails.allSatisfy(\.isInRange) }
}

/// One mail that was sent, or not. It has no personal data.
package struct MailReport: Codable, Sendable, Equatable {
    package let bookingNumber: Int
    package let requestID: String
    /// The id of its event or request. A second report with the same id and reason is a duplicate.
    package let id: String
    /// What it was about: `confirmed`, `rejected`, `changed`, `cancelled` or `resent`.
    package let mail: String
    package let at: Timestamp
    /// Why it was not sent, as one `snake_case` word; absent if the mail server has accepted it.
    package let reason: String?

    package init(bookingNumber: Int, requestID: String, id: String, mail: String, at: Timestamp, reason: String?) {
        self.bookingNumber = bookingNumber
        self.requestID = requestID
        self.id = id
        self.mail = mail
        self.at = at
        self.reason = reason
    }

    fileprivate var isInRange: Bool {
        bookingNumber.isPosition && [requestID, id, mail, reason ?? "sent"].allSatisfy { Text.fits($0, 1...200) }
    }

    private enum CodingKeys: String, CodingKey {
        case id, mail, at, reason
        case bookingNumber = "booking_number"
        case requestID = "request_id"
    }
}
