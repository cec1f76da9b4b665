import CarameloContract

/// Decides what to do with the event of one member of a trip.
///
/// Among the events of one transaction, the event of the first unmailed member sends the mail. The other events stay in
/// the broker until booking-intake has recorded that mail. So they still cause a mail if the first member is cancelled,
/// or if a replica of an earlier release sends a mail about the first member only.
enum TripPlan: Equatable {
    case alreadyMailed
    case wait(reason: String)
    case send(requestIDs: [String])

    /// After this many retries, members that are still pending are left out of the mail.
    private static let retriesForPricing = 3
    /// After this many retries, any member's event sends the mail.
    private static let retriesForFirstMember = 4

    /// - Parameter awaitsPrices: whether pending members may belong to the same mail.
    /// - Parameter repeatsFailure: whether a mail that has failed is tried again. If that were always done, each
    ///   member's event would try the mail and become a dead letter.
    init(for requestID: String, in trip: [TripMember], retries: Int, awaitsPrices: Bool, repeatsFailure: Bool) {
        let open = trip.filter { $0.state == .unmailed || ($0.state == .failed && repeatsFailure) }
        if !open.contains(where: { $0.requestID == requestID }) {
            self = .alreadyMailed
        } else if awaitsPrices, retries < Self.retriesForPricing, trip.contains(where: { $0.state == .pending }) {
            self = .wait(reason: "another booking of the trip is not priced yet")
        } else if retries < Self.retriesForFirstMember, open[0].requestID != requestID, open[0].state == .unmailed {
            self = .wait(reason: "the trip's mail is not sent yet")
        } else {
            self = .send(requestIDs: open.map(\.requestID))
        }
    }
}
