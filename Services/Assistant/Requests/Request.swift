import CarameloContract

/// The structured form of an answerable question. The queries, the answer and the restated question (`understood`) are
/// all derived from the request.
enum Request: Sendable, Equatable {
    case price(Price)
    /// The tax on a pet to these destinations.
    case petTax([String])
    case destinations(Listing)
    case flight(id: String)
    case flights(Flights)
    case booking(id: String)
    case customer(email: String)
    case statistics(Statistics)
    case comments(Scope)
    /// The most booked destination in this period, or of all time if the period is nil.
    case recommendation(ClosedRange<Day>?)
    case forecast(ForecastOptions)
    case candyStock
    /// Advice on fare changes for these destinations, or for all destinations if the array is empty.
    case fareAdvice([String])

    struct Price: Sendable, Equatable {
        enum Part: Sendable { case total, tax, fare }

        var places: [String]
        /// Where the journey begins. See ``FareBasis``.
        var origin: String?
        var part = Part.total
        var travellers = 1
        /// The number of pets, at most one for each traveller.
        var pets = 0
        var hasPromotion = false
    }

    enum Listing: Sendable, CaseIterable { case names, count, fares, petTaxes, cheapest, mostExpensive }

    struct Flights: Sendable, Equatable {
        enum View: Sendable, CaseIterable { case list, first, count }
        enum Filter: Sendable, CaseIterable { case all, cancelled, full, withRoom }

        /// Empty for all destinations.
        var places: [String]
        /// The days of departure, or nil for all upcoming flights.
        var days: ClosedRange<Day>?
        var view = View.list
        var filter = Filter.all
    }

    /// Which bookings a report counts. Each pair of a destination and a period gets its own report.
    struct Scope: Sendable, Equatable {
        /// Empty for all destinations.
        var places: [String] = []
        /// Empty for all time. No period extends into the future.
        var periods: [ClosedRange<Day>] = []
    }

    struct Statistics: Sendable, Equatable {
        /// How the statistics are presented. `extreme`, `average` and `ranking` have exactly one measure: revenue or
        /// bookings.
        enum View: Sendable, Equatable {
            case totals
            /// The statistics of each day, week or month.
            case series(ReportUnit)
            /// The bookings and revenue of each destination.
            case byDestination
            /// The best or worst day, week or month.
            case extreme(ReportUnit, isLeast: Bool)
            /// The average per day, week or month. Without a unit, the average price of a booking.
            case average(ReportUnit?)
            /// The best or worst destinations.
            case ranking(count: Int, isLeast: Bool)
        }

        var measures: [Measure]
        var scope: Scope
        var view = View.totals
    }

    /// What a report counts.
    enum Measure: Sendable, CaseIterable {
        case revenue, bookings, tax, cancellations, refunds, rejections, children, candies, pets, promotions
        case discounts, points, customers
    }

    struct ForecastOptions: Sendable, Equatable {
        enum Span: Sendable, Equatable {
            /// A number of days, starting today.
            case days(Int)
            case day(Day)
        }

        /// The maximum length of a forecast, in days.
        static let maxDays = 60

        var places: [String]
        var span = Span.days(28)
        var isAboutRevenue = false
    }
}
