/// The query `query.forecast`, which predicts the bookings of the coming days. The reply is a ``Forecast``.
public struct ForecastQuery: TableMessage {
    /// The number of days to forecast, including today: 1 to 60.
    public var days = 28
    /// Limits the forecast to this destination; nil includes all destinations.
    public var destination: String?
    /// The cursor of the page to fetch: ``Forecast/next`` from the previous reply, or nil for the first page.
    public var after: String?

    /// Creates a query for 28 days and all destinations.
    public init() {}

    /// Creates a query for 1 to 60 days from today, for one destination or for all.
    public init(days: Int = 28, destination: String? = nil, after: String? = nil) {
        self.days = days
        self.destination = destination
        self.after = after
    }

    package static let fields = [
        MessageField(
            "days", withDefault: \Self.days, Rules.forecastDays,
            "The length of the forecast in days; 28 if absent or null."),
        MessageField("destination", \Self.destination, Rules.destination, "Only this destination."),
        MessageField("after", \Self.after, Rules.numericCursor),
    ]
}

/// The reply to `query.forecast`: the expected bookings from today on.
public struct Forecast: Codable, Sendable, Equatable {
    /// An expected value with its 80 % prediction interval.
    public struct Range: Codable, Sendable, Equatable {
        /// The expected value, rounded to one decimal.
        public let expected: Double
        /// The lower bound of the 80 % prediction interval.
        public let low: Int
        /// The upper bound of the 80 % prediction interval.
        public let high: Int

        /// Creates a range. `expected` is rounded to one decimal, and the bounds to whole numbers.
        public init(expected: Double, low: Double, high: Double) {
            self.expected = (expected * 10).rounded() / 10
            self.low = Int(low.rounded())
            self.high = Int(high.rounded())
        }
    }

    /// The expected number of bookings on one day, with its 80 % prediction interval.
    public struct DayRange: Codable, Sendable, Equatable {
        /// The date in the installation's `REPORT_TIME_ZONE`.
        public let day: Day
        /// The expected value, rounded to one decimal.
        public let expected: Double
        /// The lower bound of the 80 % prediction interval.
        public let low: Int
        /// The upper bound of the 80 % prediction interval.
        public let high: Int

        /// Creates the forecast of a day from the values of `range`.
        public init(day: Day, _ range: Range) {
            self.day = day
            expected = range.expected
            low = range.low
            high = range.high
        }
    }

    /// The expected number of bookings to one destination, with its 80 % prediction interval.
    public struct Line: Codable, Sendable, Equatable {
        /// The destination's name, normalised to Unicode NFC.
        public let destination: String
        /// The expected value, rounded to one decimal.
        public let expected: Double
        /// The lower bound of the 80 % prediction interval.
        public let low: Int
        /// The upper bound of the 80 % prediction interval.
        public let high: Int
        /// The number of bookings in the preceding period of the same length.
        public let before: Int

        /// Creates the forecast of a destination from the values of `range`, and the count of the preceding period.
        public init(destination: String, _ range: Range, before: Int) {
            self.destination = destination
            expected = range.expected
            low = range.low
            high = range.high
            self.before = before
        }
    }

    /// The first day of the forecast, which is today in the installation's `REPORT_TIME_ZONE`.
    public let from: Day
    /// The length of the forecast in days.
    public let days: Int
    /// The number of past days on which the forecast is based; 0 if there are no bookings.
    public let historyDays: Int
    /// The expected number of bookings in the whole period.
    public let bookings: Range
    /// The expected sum of these bookings' total prices, in minor units.
    public let collected: Range
    /// The expected number of candies for these bookings.
    public let candies: Range
    /// The expected bookings of each day.
    public let daily: [DayRange]
    /// The destinations of this page, in descending order of expected bookings, and then by name. They need not add up
    /// to ``bookings``.
    public let destinations: [Line]
    /// The cursor of the next page of destinations. Repeat the query with this value in `after`. Nil on the last page.
    public let next: String?
    /// True while the statistics are incomplete, because they are being rebuilt or lag behind the bookings;
    /// otherwise nil.
    public let rebuilding: Bool?

    /// Creates a page of a forecast. Omit `next` for the last page.
    public init(
        from: Day, days: Int, historyDays: Int, bookings: Range, collected: Range, candies: Range, daily: [DayRange],
        destinations: [Line], next: String? = nil, rebuilding: Bool? = nil
    ) {
        self.from = from
        self.days = days
        self.historyDays = historyDays
        self.bookings = bookings
        self.collected = collected
        self.candies = candies
        self.daily = daily
        self.destinations = destinations
        self.next = next
        self.rebuilding = rebuilding
    }

    private enum CodingKeys: String, CodingKey {
        case from
        case days
        case historyDays = "history_days"
        case bookings
        case collected
        case candies
        case daily
        case destinations
        case next
        case rebuilding
    }
}
