import CarameloContract

/// Counts the rows of an import by their result.
struct ImportTally: Sendable {
    /// The reason why `--rejected` does not request a row again.
    enum Skipped: CaseIterable, Sendable {
        case booked, cancelled, pending, unknown

        var sentence: String {
            switch self {
            case .booked: "already booked"
            case .cancelled: "booked, but since cancelled"
            case .pending: "still pending"
            case .unknown: "never requested: import the file without --rejected"
            }
        }
    }

    /// All rows of the list, including the rows that are left out.
    var rows = 0
    var skippedContent = SkippedContent()
    /// The valid rows of a dry run and, with `--history`, the sum of their prices.
    var valid = 0
    var validSum = 0
    /// Rows that the broker has confirmed.
    var sent = 0
    /// Confirmed bookings, and the sum of their prices.
    var confirmed = 0
    var collected = 0
    private var outcomeCurrency: Currency?
    /// Bookings of another system that are stored now, whether by this import or an earlier one.
    var recorded = 0
    /// Rejected rows, by the reason code in their outcome.
    var rejected: [String: Int] = [:]
    /// Bookings that were confirmed and cancelled since.
    var cancelled = 0
    /// Rows whose id belongs to another request.
    var reused = 0
    /// Rows whose booking has been changed since, or has another phone number or language.
    var changed = 0
    /// Rows that are left out, although their passenger has a booking.
    var stillBooked = 0
    /// Rows that an earlier run has sent, with any outcome.
    var before = 0
    /// The number of those rows that are booked, and the period of their requests.
    private(set) var earlier: (count: Int, period: ClosedRange<Timestamp>)?
    /// Rows with a problem, which are not sent.
    var problems = 0
    /// Rows that repeat an earlier line.
    var repeated = 0
    /// Rows held back as possible duplicates of other rows or of earlier bookings.
    var duplicates = 0
    /// Rows that `--rejected` does not request again.
    var skipped: [Skipped: Int] = [:]
    /// Rows whose outcome timed out.
    var unanswered = 0
    /// Rows that were still waiting for their outcome when the import was interrupted.
    var pending = 0
    /// Passengers younger than 12, and passengers whose age is given as 0, which may mean that the age is unknown.
    var infants = 0
    var newborns = 0

    var rejections: Int { rejected.values.reduce(0, +) }
    /// Rows with an outcome.
    var decided: Int { confirmed + recorded + rejections + cancelled + reused + changed }
    /// Rows whose processing has finished, with any result.
    var handled: Int {
        decided + valid + problems + repeated + duplicates + unanswered + skippedContent.leftOutRows
            + skipped.values.reduce(0, +)
    }

    mutating func add(_ row: ImportRow) {
        if row.request.passengerAge < 12 { infants += 1 }
        if row.hasPossiblyUnknownAge { newborns += 1 }
    }

    /// The currency of ``collected``.
    var currency: Currency { outcomeCurrency ?? Installation.currency }

    /// - Parameter bookedAt: the time of the request, if an earlier run has sent it.
    mutating func add(_ booking: StoredRequest, isPastSale: Bool, bookedAt: Timestamp?) {
        if bookedAt != nil { before += 1 }
        switch booking.status {
        case .confirmed, .pending:
            if isPastSale { recorded += 1 } else { confirmed += 1 }
            collected += booking.ticket.sale?.price.total ?? 0
            outcomeCurrency = Currency(known: booking.currency)
            guard let time = bookedAt else { return }
            let (count, period) = earlier ?? (0, time...time)
            earlier = (count + 1, min(period.lowerBound, time)...max(period.upperBound, time))
        case .rejected: rejected[(booking.reason ?? .invalidRequest).rawValue, default: 0] += 1
        case .cancelled: cancelled += 1
        }
    }

    /// The exit status: 0 if every row is booked, 2 if some have no outcome, and otherwise 1.
    var status: Int32 {
        if unanswered > 0 || skipped[.pending] != nil { return 2 }
        let isSkipped = skipped[.cancelled] != nil || skipped[.unknown] != nil
        return isSkipped || rejections + cancelled + reused + changed + problems + duplicates + stillBooked > 0 ? 1 : 0
    }
}

extension ImportRow {
    /// Whether the age is given as 0, which some programs write if the age is unknown.
    var hasPossiblyUnknownAge: Bool { request.passengerAge == 0 && identity.birthDate == nil }
}
