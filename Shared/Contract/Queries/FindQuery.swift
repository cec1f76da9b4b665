/// The query `query.find`, which searches for bookings. Only operators may send it. The reply is a page of
/// ``FoundBookings``.
public struct FindQuery: TableMessage {
    /// The search text, 1 to 300 code points: a booking number, request id, group id or e-mail address, or words or
    /// word prefixes of a name.
    public var text = ""
    /// The cursor of the page to fetch: ``FoundBookings/next`` from the previous reply, or nil for the first page.
    public var after: String?

    /// Creates an empty query. Set ``text`` before you send it.
    public init() {}

    /// Creates a search for this text. Omit `after` for the first page.
    public init(text: String, after: String? = nil) {
        self.text = text
        self.after = after
    }

    package static let fields = [
        MessageField(
            "text", required: \Self.text, Rule.text(1...300),
            "A booking number, request_id, group_id or e-mail address, or words or word prefixes of a name."),
        MessageField("after", \Self.after, Rules.numericCursor),
    ]
}

/// The reply to `query.find`: one page of matching bookings.
public struct FoundBookings: Codable, Sendable, Equatable {
    /// The current state of each matching booking, newest first.
    public let bookings: [BookingStatus]
    /// The cursor for searching older bookings. Repeat the query with this value in `after`, even if this page is
    /// empty. Nil if the search is complete.
    public let next: String?

    /// Creates a page. Pass nil as `next` for the last page.
    public init(bookings: [BookingStatus], next: String?) {
        self.bookings = bookings
        self.next = next
    }
}
