/// The message `mail.requested`, with which booking-intake passes a `booking.resend` on to notifier.
package struct MailRequest: Codable, Sendable, Equatable, RangeChecked {
    /// Distinguishes this mail from the booking's other mails. A redelivered command produces the same id.
    package let id: String
    /// The booking as `query.booking` returns it.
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

/// The message `mail.reported`, with which notifier reports delivery results to booking-intake for the bookings'
/// history.
package struct MailReports: Codable, Sendable, Equatable, RangeChecked {
    /// The maximum number of reports in a message.
    package static let maxCount = 64

    package let mails: [MailReport]

    package init(mails: [MailReport]) { self.mails = mails }

    var isInRange: Bool { mails.count <= Self.maxCount && mails.allSatisfy(\.isInRange) }
}

/// The delivery result of one mail. It contains no personal data.
package struct MailReport: Codable, Sendable, Equatable {
    package let bookingNumber: Int
    package let requestID: String
    /// The id of the event or request that caused the mail. A second report with the same id and reason is a duplicate.
    package let id: String
    /// The kind of mail: `confirmed`, `rejected`, `changed`, `cancelled` or `resent`.
    package let mail: String
    package let at: Timestamp
    /// The reason why the mail was not sent, as a code; nil if the mail server has accepted the mail.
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
