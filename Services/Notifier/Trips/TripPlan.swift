import CarameloContract

/// What to do with the confirmation event of a trip's member.
///
/// The event of the first unmailed member sends the mail. The other events stay in the broker until booking-intake has
/// recorded that mail. So they still cause a mail if the first member is cancelled, or is mailed alone by a replica of
/// an earlier release.
enum TripPlan: Equatable {
    case alreadyMailed
    case wait(reason: String)
    case send(requestIDs: [String])

    /// After this many retries, members that are still pending are left out of the mail.
    private static let retriesForPricing = 3
    /// After this many retries, any member's event sends the mail.
    private static let retriesForFirstMember = 4

    init(for requestID: String, in trip: [TripMember], retries: Int) {
        let open = trip.filter { $0.state == .unmailed || $0.state == .failed }
        if trip.contains(TripMember(requestID: requestID, state: .mailed)) {
            self = .alreadyMailed
        } else if retries < Self.retriesForPricing, trip.contains(where: { $0.state == .pending }) {
            self = .wait(reason: "another member of the group is not priced yet")
        } else if retries < Self.retriesForFirstMember, let first = open.first, first.requestID != requestID,
            first.state == .unmailed
        {
            self = .wait(reason: "the group's confirmation is not sent yet")
        } else {
            self = .send(requestIDs: open.map(\.requestID))
        }
    }
}
