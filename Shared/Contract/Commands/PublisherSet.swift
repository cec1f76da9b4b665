/// The command `publisher.set`, which sets the terms on which a publisher sells. Only operators may send it.
///
/// A property that is nil or `.keep` keeps its value.
public struct PublisherSet: TableMessage {
    /// The publisher's name: 1 to 64 characters of `A–Z a–z 0–9 _ -`. It needs neither a login nor a booking yet.
    public var publisher = ""
    /// Whether the messages with the publisher's name in their routing key get the promotion. Until this is set, they
    /// do not.
    public var promotion: Bool?
    /// The most seats that the publisher can hold at a time, 0 to 1,000,000. It replaces the setting `HOLD_MAX_SEATS`.
    public var holdSeats = FieldUpdate<Int>.keep
    /// Has `hold_seats` if the message has that field as `null` without removing it. The publisher must then have no
    /// such limit, because the sender may mean either to keep or to remove it.
    package private(set) var nullFields: [String] = []

    /// Creates an empty command. Set ``publisher`` before you send it.
    public init() {}

    /// Creates a command that changes a publisher's terms.
    public init(publisher: String, promotion: Bool? = nil, holdSeats: FieldUpdate<Int> = .keep) {
        self.publisher = publisher
        self.promotion = promotion
        self.holdSeats = holdSeats
    }

    package static let fields =
        [
            MessageField(
                "publisher", required: \Self.publisher, Rules.publisher,
                "The publisher's name, which needs neither a login nor a booking yet."),
            MessageField(
                "promotion", neverNull: \Self.promotion, Rules.flag,
                """
                Whether messages with the publisher's name in their routing key get the promotion. Until this is set, \
                they do not.
                """),
        ] + removable + [MessageField("remove", removing: removable, nulls: \Self.nullFields)]

    private static let removable = [
        MessageField(
            "hold_seats", update: \Self.holdSeats, Rules.seats,
            "The most seats that the publisher can hold at a time, instead of HOLD_MAX_SEATS.")
    ]

    /// The names of the terms that the command sets or removes.
    package var changedFields: [String] {
        (promotion == nil ? [] : ["promotion"]) + (holdSeats == .keep ? [] : ["hold_seats"])
    }
}

/// The query `query.publishers`, from `bookings`. The reply is a ``PublisherList``.
package struct PublishersQuery: TableMessage {
    package init() {}

    package static let fields: [MessageField<Self>] = []
}

/// The publishers that have terms or valid holds, by name.
package struct PublisherList: Codable, Sendable, Equatable {
    package struct Entry: Codable, Sendable, Equatable {
        package let publisher: String
        package let promotion: Bool
        /// Nil if ``PublisherList/holdSeats`` applies.
        package let holdSeats: Int?
        package let seatsHeld: Int

        package init(publisher: String, promotion: Bool, holdSeats: Int?, seatsHeld: Int) {
            self.publisher = publisher
            self.promotion = promotion
            self.holdSeats = holdSeats
            self.seatsHeld = seatsHeld
        }

        private enum CodingKeys: String, CodingKey {
            case publisher, promotion
            case holdSeats = "hold_seats"
            case seatsHeld = "seats_held"
        }
    }

    package let publishers: [Entry]
    /// The setting `HOLD_MAX_SEATS`.
    package let holdSeats: Int

    package init(publishers: [Entry], holdSeats: Int) {
        self.publishers = publishers
        self.holdSeats = holdSeats
    }

    private enum CodingKeys: String, CodingKey {
        case publishers
        case holdSeats = "hold_seats"
    }
}
