/// A booking of a trip that has the same e-mail address as the queried booking, and what a mail has to say about it.
package struct TripMember: Codable, Sendable, Equatable {
    /// The progress of the mail about a booking's ``News``.
    package enum State: String, Codable, Sendable {
        /// The booking is not priced yet.
        case pending
        /// notifier has reported no final result.
        case unmailed
        /// The mail was refused or dropped.
        case failed
        /// The mail was sent, or the booking has no news.
        case mailed
    }

    /// What one transaction did to a booking, unless a later cancellation has made that obsolete.
    package struct News: Codable, Sendable, Equatable {
        /// The id of the event. The mail is reported under this id.
        package let eventID: String
        /// The ids of the transaction's earlier changes of the same booking, which this news includes.
        package var includedEventIDs: [String]?
        /// The reason of a change; nil for a confirmation, rejection or cancellation.
        package var reason: BookingChanged.Reason?
        /// The values that a change has replaced. A name is shortened, and an address is empty.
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
    /// ``BookingOutcome/version``; nil while the booking is pending, and in the replies of release 0.5.
    package var version: String?
    /// Nil if the transaction has not affected the booking.
    package var news: News?
    /// The first conflict between the booking's flight and another flight of its passenger.
    package var outOfOrder: FlightConflict?

    package init(requestID: String, state: State) {
        self.requestID = requestID
        self.state = state
    }

    private enum CodingKeys: String, CodingKey {
        case requestID = "request_id"
        case state, version, news
        case outOfOrder = "out_of_order"
    }
}

extension BookingOutcome {
    /// Differs after each event of the booking. Only the replies to `query.booking` have the values for it.
    package var version: String { "\(status.rawValue).\(change ?? 0)" }
}
