/// A booking that belongs to the same trip and e-mail address as a queried booking. notifier uses these members to
/// report the changes of several bookings in one mail.
package struct TripMember: Codable, Sendable, Equatable {
    /// The delivery state of the mail about the member's ``Notice``.
    package enum State: String, Codable, Sendable {
        /// The booking is not priced yet.
        case pending
        /// notifier has reported no final result.
        case unmailed
        /// The mail was refused by the mail server, or by the hourly limit.
        case failed
        /// The mail was sent, or there is nothing to report about the booking.
        case mailed
    }

    /// The effect of one transaction on a booking. It is omitted if a later cancellation has made it obsolete.
    package struct Notice: Codable, Sendable, Equatable {
        /// The id of the event. The mail is reported under this id.
        package let eventID: String
        /// The ids of the same transaction's earlier changes to the booking, which are merged into this value.
        package var includedEventIDs: [String]?
        /// The reason of a change; nil for a confirmation, rejection or cancellation.
        package var reason: BookingChanged.Reason?
        /// The values that a change has replaced. A previous name is shortened, and a previous address is empty.
        package var before: BookingChanged.Before?
        /// The flight and the departure that a change has set.
        package var after: BookingChanged.Before?
        /// The destination of a rejected booking, if it is registered.
        package var destination: String?

        package init(eventID: String) { self.eventID = eventID }

        private enum CodingKeys: String, CodingKey {
            case eventID = "event_id"
            case includedEventIDs = "included_event_ids"
            case reason, before, after, destination
        }
    }

    package let requestID: String
    package var state: State
    /// The booking's ``BookingOutcome/version``; nil while the booking is pending.
    package var version: String?
    /// Nil if the transaction has not affected the booking.
    package var notice: Notice?
    /// The first conflict between the booking's flight and another flight of its passenger.
    package var outOfOrder: FlightConflict?

    package init(requestID: String, state: State) {
        self.requestID = requestID
        self.state = state
    }

    private enum CodingKeys: String, CodingKey {
        case requestID = "request_id"
        case state, version
        case notice = "news"
        case outOfOrder = "out_of_order"
    }
}

extension BookingOutcome {
    /// A text that changes with each event of the booking. It is reliable only in the replies to `query.booking`,
    /// because events lack the change number.
    package var version: String { "\(status.rawValue).\(change ?? 0)" }
}
