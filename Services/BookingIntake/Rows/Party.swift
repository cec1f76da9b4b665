import CarameloRuntime

/// The bookings that a group or an exchange has requested together. They may be priced and confirmed in several
/// batches, but share one reply, and one mail for each address.
struct Party: Sendable {
    /// The key in the table `groups`.
    let id: String
    /// The requested bookings, followed for a group by the bookings that have replaced them.
    var members: [StoredBooking]
    /// For an exchange, the bookings that it replaces.
    var replaced: [StoredBooking] = []
    /// For an exchange whose reply is due, the trip that its bookings have joined.
    var trip: Trip?
    /// The senders that wait for the reply.
    var replyAddresses: [ReplyAddress] = []

    var requested: [StoredBooking] { members.filter { $0.partyID == id } }
}
