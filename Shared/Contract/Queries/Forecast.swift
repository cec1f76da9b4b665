/// The query `query.forecast`.
public struct ForecastQuery: TableMessage {
    /// How many days to forecast, today included.
    public var days = 28
    /// Only this destination, in NFC; nil for all.
    public var destination: String?
    /// ``Forecast/next`` of the page before; nil for the first page.
    public var after: String?

    /// A message without fields.
    public init() {}

    /// A message to send.
    public init(days: Int = 28, destination: String? = nil, after: String? = nil) {
        self.days = days
        self.destination = destination
        self.after = after
    }

    /// Its fields.
    public static let fields = [
        MessageField("days", withDefault: \Self.days, Rules.forecastDays),
        MessageField("destination", \Self.destination, Rules.destination),
        MessageField("after", \Self.after, Rules.numericCursor),
    ]
}

/// The reply to `query.forecast`: the bookings that are expected, today included.
public struct Forecast: Codable, Sendable, Equatable {
    /// The expected value, and the bounds of the 80 % prediction interval.
    public struct Range: Codable, Sendable, Equatable {
        /// To one decimal.
        public let expected: Double
        /// The lower bound.
        public let low: Int
        /// The upper bound.
        public let high: Int

        /// Rounds all three.
        public init(expected: Double, low: Double, high: Double) {
            self.expected = (expected * 10).rounded() / 10
            self.low = Int(low.rounded())
            self.high = Int(high.rounded())
        }
    }

    /// The forecast for one day.
    public struct DayRange: Codable, Sendable, Equatable {
        /// The day.
        public let day: Day
        /// To one decimal.
        public let expected: Double
        /// The lower bound.
        public let low: Int
        /// The upper bound.
        public let high: Int

        /// The range of a day.
        public init(day: Day, _ range: Range) {
            self.day = day
            expected = range.expected
            low = range.low
            high = range.high
        }
    }

    /// The forecast for one destination.
    public struct Line: Codable, Sendable, Equatable {
        /// Its name, in NFC.
        public let destination: String
        /// To one decimal.
        public let expected: Double
        /// The lower bound.
        public let low: Int
        /// The upper bound.
        public let high: Int
        /// The bookings of as many days before.
        public let before: Int

        /// The range of a destination.
        public init(destination: String, _ range: Range, before: Int) {
            self.destination = destination
            expected = range.expected
            low = range.low
            high = range.high
            self.before = before
        }
    }

    /// Today, the first day.
    public let from: Day
    /// How many days.
    public let days: Int
    /// How many days the forecast rests on.
    public let historyDays: Int
    /// The bookings of all days.
    public let bookings: Range
    /// Their total prices, in minor units.
    public let collected: Range
    /// Their candies.
    public let candies: Range
    /// The bookings of each day.
    public let daily: [DayRange]
    /// By expected bookings, most first, then by name.
    public let destinations: [Line]
    /// Asks for the next page of destinations, as `after`; absent on the last page.
    public let next: String?
    /// True while the statistics are being rebuilt; else absent.
    public let rebuilding: Bool?

    /// A forecast.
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
