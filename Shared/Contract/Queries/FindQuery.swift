/// The query `query.find`: bookings by what a passenger knows, the latest first, in pages.
public struct FindQuery: TableMessage {
    /// A booking's number, `request_id` or `group_id`, an e-mail address, or words of a name or their beginnings.
    public var text = ""
    /// ``FoundBookings/next`` of the page before; nil for the first page.
    public var after: String?

    /// A query without fields.
    public init() {}

    /// Asks for a page.
    public init(text: String, after: String? = nil) {
        self.text = text
        self.after = after
    }

    /// Its fields.
    public static let fields = [
        MessageField("text", required: \Self.text, Rule.text(1...300)),
        MessageField("after", \Self.after, Rules.numericCursor),
    ]
}

/// The reply to `query.find`.
public struct FoundBookings: Codable, Sendable, Equatable {
    /// Each as `query.booking` has it.
    public let bookings: [BookingStatus]
    /// Asks for earlier bookings, as `after`; absent if there can be none. A page may be empty although it has one.
    public let next: String?

    /// A page.
    public init(bookings: [BookingStatus], next: String?) {
        self.bookings = bookings
        self.next = next
    }
}
