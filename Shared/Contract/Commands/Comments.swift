/// The command `booking.comment`, which stores a passenger's comment on a confirmed booking. A new comment replaces the
/// booking's previous comment.
public struct BookingComment: TableMessage {
    /// The request id of the booking to which the comment refers.
    public var requestID = ""
    /// The comment, 1 to 2,000 code points.
    public var text = ""
    /// The passenger's rating from 1 to 5; nil if the passenger gave none.
    public var rating: Int?

    /// Creates an empty command. Set ``requestID`` and ``text`` before you send it.
    public init() {}

    /// Creates a command that stores a comment on the booking with this request id.
    public init(requestID: String, text: String, rating: Int? = nil) {
        self.requestID = requestID
        self.text = text
        self.rating = rating
    }

    package static let fields = [
        MessageField("request_id", required: \Self.requestID, Rules.requestID),
        MessageField(
            "text", required: \Self.text, Rule.text(1...2_000), "The passenger's words, 1 to 2000 characters."),
        MessageField("rating", \Self.rating, Rule.integer(1...5), "1 to 5."),
    ]
}

/// The overall tone of a comment, which is classified automatically.
public enum Sentiment: String, Codable, Sendable, CaseIterable { case positive, neutral, negative }

/// A subject that a comment can mention. The topics of a comment are listed in the order of these cases.
public enum CommentTopic: String, Codable, Sendable, CaseIterable {
    case price, punctuality, cancellation, staff, baggage, pets, children, comfort, food, booking, airport
}

/// The query `query.comments`, which lists passengers' comments in pages, newest first. The reply is a ``CommentList``.
public struct CommentsQuery: TableMessage {
    /// Selects the comments on bookings to this destination; nil selects all destinations.
    public var destination: String?
    /// Selects the comments written on this day or later. Set it together with ``to``, or leave both nil.
    public var from: Day?
    /// The last day of the range that begins with ``from``. This day is included.
    public var to: Day?
    /// Selects the comments with this sentiment; nil selects all.
    public var sentiment: Sentiment?
    /// The cursor of the page to fetch: ``CommentList/next`` from the previous reply, or nil for the first page.
    public var after: String?

    /// Creates a query for the first page of all comments.
    public init() {}

    /// Creates a query for a page of comments. A filter that is nil selects all comments.
    public init(
        destination: String? = nil, days: ClosedRange<Day>? = nil, sentiment: Sentiment? = nil, after: String? = nil
    ) {
        self.destination = destination
        self.sentiment = sentiment
        self.after = after
        from = days?.lowerBound
        to = days?.upperBound
    }

    /// The days from ``from`` to ``to``; nil if either is nil, or if they are in the wrong order.
    public var days: ClosedRange<Day>? { Day.range(from, to) }

    package static let fields = [
        MessageField(
            "destination", \Self.destination, Rules.destination, "Only the comments on bookings to this destination."),
        MessageField(from: \Self.from, to: \.to, "Only the comments of this day or later."),
        MessageField("sentiment", \Self.sentiment, .oneOf(), "Only the comments with this classification."),
        MessageField("after", \Self.after, Rules.numericCursor),
    ]
}

/// A passenger's comment in a ``CommentList``, with its classification.
public struct CommentLine: Codable, Sendable, Equatable {
    /// The request id of the booking to which the comment refers.
    public let requestID: String
    /// The destination of that booking.
    public let destination: String
    /// The time at which the comment was stored.
    public let at: Timestamp
    /// The passenger's text. Escape it before you show it in markup.
    public let text: String
    /// The passenger's rating from 1 to 5; nil if the passenger gave none.
    public let rating: Int?
    /// The overall sentiment. One comment in four is misclassified, so totals are more reliable than single results.
    public let sentiment: Sentiment
    /// The topics of the comment as they were received, including topics that this version does not know.
    public let rawTopics: [String]
    /// The topics of ``rawTopics`` that this version knows.
    public var topics: [CommentTopic] { rawTopics.compactMap(CommentTopic.init) }

    /// Creates a line for a stored comment. ``rawTopics`` is derived from `topics`.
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

/// The reply to `query.comments`: one page of comments.
public struct CommentList: Codable, Sendable, Equatable {
    /// The comments of this page, newest first.
    public let comments: [CommentLine]
    /// The cursor of the next page. Repeat the query with this value in `after`. Nil on the last page.
    public let next: String?

    /// Creates a page. Pass nil as `next` for the last page.
    public init(comments: [CommentLine], next: String?) {
        self.comments = comments
        self.next = next
    }
}

/// The comment statistics of a report: the number of comments for each sentiment, and their average rating.
public struct CommentFigures: Codable, Sendable, Equatable {
    /// The number of comments classified as positive.
    public var positive = 0
    /// The number of comments classified as neutral.
    public var neutral = 0
    /// The number of comments classified as negative.
    public var negative = 0
    /// The average rating from 1 to 5, rounded to two decimals; nil if no comment has a rating.
    public var rating: Double?

    /// Creates statistics with zero counts and no rating.
    public init() {}
}

/// The reply to `query.opinions`, from booking-intake to stats: the comment statistics for a report.
package struct OpinionAnswer: Codable, Sendable, Equatable {
    /// The statistics of the whole report; nil if there are no comments.
    package let comments: CommentFigures?
    /// The statistics of each period that has comments, keyed by the period's first day.
    package let periods: [String: CommentFigures]
    /// The topics of the complaints, most frequent first.
    package let complaints: [CommentTopic]

    /// Creates a reply from the totals, the statistics by period and the topics of complaints.
    package init(comments: CommentFigures?, periods: [String: CommentFigures], complaints: [CommentTopic]) {
        self.comments = comments
        self.periods = periods
        self.complaints = complaints
    }
}
