/// A booking of a trip: the pending and confirmed members of a group that have the same e-mail address.
package struct TripMember: Codable, Sendable, Equatable {
    /// The progress of a booking's confirmation mail.
    package enum State: String, Codable, Sendable {
        /// The booking is not priced yet.
        case pending
        /// notifier has reported no final result.
        case unmailed
        /// The mail was refused or dropped.
        case failed
        case mailed
    }

    package let requestID: String
    package let state: State

    package init(requestID: String, state: State) {
        self.requestID = requestID
        self.state = state
    }

    private enum CodingKeys: String, CodingKey {
        case requestID = "request_id"
        case state
    }
}
