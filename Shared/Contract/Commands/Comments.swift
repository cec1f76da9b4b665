/// The command `booking.comment`: what a passenger writes about a confirmed booking. The latest text counts.
public struct BookingComment: TableMessage {
    /// The booking.
    public var requestID = ""
    /// 1 to 2,000 characters.
    public var text = ""
    /// 1 to 5.
    public var rating: Int?

    /// A comment without fields.
    public init() {}

    /// A comment on a booking.
    public init(requestID: String, text: String, rating: Int? = nil) {
        self.requestID = requestID
        self.text = text
        self.rating = rating
    }

    /// Its fields.
    public static let fields = [
        MessageField("request_id", required: \Self.requestID, Rules.requestID),
        MessageField("text", required: \Self.text, Rule.text(1...2_000)),
        MessageField("rating", \Self.rating, Rule.integer(1...5)),
    ]
}

/// What a comment says in all.
public enum Sentiment: String, Codable, Sendable, CaseIterable { case positive, neutral, negative }

/// What comments are about, in the order in which they are named.
public enum CommentTopic: String, Codable, Sendable, CaseIterable {
    case price, punctuality, cancellation, staff, baggage, pets, children, comfort, food, booking, airport
}

/// The query `query.comments`: comments, latest first, in pages.
public struct CommentsQuery: TableMessage {
    /// Only about journeys to this destination; nil for all.
    public var destination: String?
    /// Only comments from this day on. It is set exactly when ``to`` is.
    public var from: Day?
    /// Only up to this day, which is included.
    public var to: Day?
    /// Only those that say this; nil for all.
    public var sentiment: Sentiment?
    /// ``CommentList/next`` of the page before; nil for the first page.
    public var after: String?

    /// A message without fields.
    public init() {}

    /// A message to send.
    public init(
        destination: String? = nil, days: ClosedRange<Day>? = nil, sentiment: Sentiment? = nil, after: String? = nil
    ) {
        self.destination = destination
        self.sentiment = sentiment
        self.after = after
        from = days?.lowerBound
        to = days?.upperBound
    }

    /// The days asked for; nil for all.
    public var days: ClosedRange<Day>? { Day.range(from, to) }

    /// Its fields.
    public static let fields = [
        MessageField("destination", \Self.destination, Rules.destination),
        MessageField(from: \Self.from, to: \.to),
        MessageField("sentiment", \Self.sentiment, .oneOf()),
        MessageField("after", \Self.after, Rules.numericCursor),
    ]
}

/// A comment in a list.
public struct CommentLine: Codable, Sendable, Equatable {
    /// The request of the booking.
    public let requestID: String
    /// Where the journey went.
    public let destination: String
    /// When it was written.
    public let at: Timestamp
    /// What was written.
    public let text: String
    /// 1 to 5, where it was given.
    public let rating: Int?
    /// The overall sentiment. One comment in four is misclassified, but totals are reliable.
    public let sentiment: Sentiment
    /// What it is about, as on the wire.
    public let rawTopics: [String]
    /// Those of ``rawTopics`` that have a case.
    public var topics: [CommentTopic] { rawTopics.compactMap(CommentTopic.init) }

    /// A comment as it is stored.
    public init(
        requestID: String, destination: String, at: Timestamp, text: String, rating: Int?, sentiment: Sentiment,
        topics: [CommentTopic]
    ) {
        self.requestID = requestID
        self.destination = destination
        self.at = at
        self.text = text
        self.rating = rating
        self.sentiment = sentiment
        rawTopics = topics.map(\.rawValue)
    }

    private enum CodingKeys: String, CodingKey {
        case requestID = "request_id"
        case destination, at, text, rating, sentiment
        case rawTopics = "topics"
    }
}

/// The reply to `query.comments`.
public struct CommentList: Codable, Sendable, Equatable {
    /// Latest first.
    public let comments: [CommentLine]
    /// Asks for the next page, as `after`; absent on the last page.
    public let next: String?

    /// A page.
    public init(comments: [CommentLine], next: String?) {
        self.comments = comments
        self.next = next
    }
}

/// How many comments say what, in a report.
public struct CommentFigures: Codable, Sendable, Equatable {
    /// How many praise.
    public var positive = 0
    /// How many do neither.
    public var neutral = 0
    /// How many complain.
    public var negative = 0
    /// The average of the ratings, to two decimals; absent where there is none.
    public var rating: Double?

    /// None.
    public init() {}
}

/// The reply to `query.opinions`, from booking-intake to stats: the comment statistics for a report.
public struct OpinionAnswer: Codable, Sendable, Equatable {
    /// Absent where there are no comments.
    public let comments: CommentFigures?
    /// By the first day of each period that has comments.
    public let periods: [String: CommentFigures]
    /// What complaints are about, most frequent first.
    public let complaints: [CommentTopic]

    /// The statistics of a report.
    public init(comments: CommentFigures?, periods: [String: CommentFigures], complaints: [CommentTopic]) {
        self.comments = comments
        self.periods = periods
        self.complaints = complaints
    }
}
