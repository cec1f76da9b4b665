import CarameloContract

/// A question that can be answered. The queries, the answer and `understood` are all made from it.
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
    /// The destination that most people chose in these days; nil for all time.
    case recommendation(ClosedRange<Day>?)
    case forecast(ForecastOptions)
    case candyStock
    /// Which fares to change, of these destinations or of all.
    case fareAdvice([String])

    struct Price: Sendable, Equatable {
        enum Part: Sendable { case total, tax, fare }

        var places: [String]
        /// Where the journey begins. See ``FareBasis``.
        var origin: String?
        var part = Part.total
        var travellers = 1
        /// At most one for each traveller.
        var pets = 0
        var hasPromotion = false
    }

    enum Listing: Sendable, CaseIterable { case names, count, fares, petTaxes, cheapest, mostExpensive }

    struct Flights: Sendable, Equatable {
        enum View: Sendable, CaseIterable { case list, first, count }
        enum Filter: Sendable, CaseIterable { case all, cancelled, full, withRoom }

        /// Empty for all destinations.
        var places: [String]
        /// The days of departure; nil for the flights that are still to come.
        var days: ClosedRange<Day>?
        var view = View.list
        var filter = Filter.all
    }

    /// Which bookings a report counts. Each pair of a destination and a period gets its own report.
    struct Scope: Sendable, Equatable {
        /// Empty for all destinations.
        var places: [String] = []
        /// Empty for all time. None reaches into the future.
        var periods: [ClosedRange<Day>] = []
    }

    struct Statistics: Sendable, Equatable {
        /// The views from `extreme` on have one measure: takings or bookings.
        enum View: Sendable, Equatable {
            case totals
            /// The figures of each day, week or month.
            case series(ReportUnit)
            /// The bookings and takings of each destination.
            case byDestination
            /// The best or worst day, week or month.
            case extreme(ReportUnit, isLeast: Bool)
            /// The average of a day, week or month; without a unit, the takings of a booking.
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
            /// So many days, today included.
            case days(Int)
            case day(Day)
        }

        /// The most days of a forecast.
        static let maxDays = 60

        var places: [String]
        var span = Span.days(28)
        var isAboutRevenue = false
    }
}
