import CarameloContract
import CarameloRuntime
import CarameloTime

/// The changes that one message from ``QueueName/statsSettled`` makes to the statistics: the delta of an event, or the
/// deltas of one part of a rebuild.
struct DeltaSet: Sendable {
    let deltas: [Delta]
    /// The generation that a part of a rebuild belongs to; nil for an event, which counts in any generation.
    let generation: Int?
    /// Nil if the message names no currency, as in a rejection.
    private(set) var currency: Currency?

    init(_ delivery: Delivery, _ clock: LocalClock) throws(Unreadable) {
        switch delivery.routingKey {
        case RoutingKey.candyAccounted:
            let candies = try CandyAccounted(bodyOf: delivery)
            deltas = [Delta(candies, clock)]
            currency = Currency(candies.currency)
            generation = nil
        case RoutingKey.bookingReplayed:
            let bookings = try RebuildBookings.read(delivery.body)
            let end = Delta(endOf: bookings.part, skipped: bookings.skipped, "bookings")
            deltas = bookings.outcomes.map { Delta($0, clock) } + [end]
            generation = bookings.generation
            // The bookings in a part omit their currency if it is COP.
            currency = bookings.outcomes.first { $0.status != .rejected }.flatMap {
                Currency($0.currency ?? Contract.currency)
            }
        case RoutingKey.candyReplayed:
            let candies = try RebuildCandies.read(delivery.body)
            let end = Delta(endOf: candies.part, skipped: candies.skipped, "candies")
            deltas = candies.candies.map { Delta($0, clock, isReplayed: true) } + [end]
            generation = candies.generation
        default:
            let outcome = try BookingOutcome(bodyOf: delivery)
            deltas = [Delta(outcome, clock)]
            currency = outcome.currency.flatMap(Currency.init(_:))
            generation = nil
        }
    }
}

/// The change that one event makes to the statistics, in the form that `Scripts/count.lua` reads. A delta can also be
/// the sum of several confirmations.
struct Delta: Sendable {
    /// The number of script arguments per delta.
    static let argumentCount = 22

    /// The kind, chunk, destination, day of the booking, day of the event, and publisher.
    private let groupingKey: [String]
    /// The booking numbers.
    private var bookings: [Int]
    /// The amount, tax, pet fee, discount, pets, infants, promotions, points, bonus, first bookings and candies. Three
    /// values for the chunk's checksums follow: the price, the time of the confirmation and the time of the event.
    private var values: [Int]
    /// The reason for a rejection. It is empty for an unknown reason, which keeps the number of counters small.
    /// For candies, it is `replayed` if they come from a rebuild.
    private var reason = ""

    /// The arguments for the script.
    var arguments: [String] {
        let offsets = bookings.map { "\($0 % SettledChunk.size)" }.joined(separator: " ")
        return groupingKey + [offsets] + values.map(String.init) + [reason]
    }

    /// Creates the delta of an outcome or a cancellation. A cancellation changes the statistics of the day on which the
    /// booking was confirmed.
    init(_ outcome: BookingOutcome, _ clock: LocalClock) {
        let loyalty = outcome.loyaltyPoints ?? 0
        // A backfilled booking registers its customer, but earns no points.
        let bonus = outcome.firstBooking == true && loyalty > 0 ? Loyalty.firstBookingBonus : 0
        let settledAt = outcome.confirmedAt ?? outcome.occurredAt
        groupingKey = [
            outcome.status.rawValue, Self.chunk(outcome.bookingNumber), outcome.destination ?? "",
            clock.day(of: settledAt).description, clock.day(of: outcome.occurredAt).description,
            outcome.publisher ?? "",
        ]
        bookings = [outcome.bookingNumber]
        values = [
            outcome.totalPrice ?? 0, outcome.tax ?? 0, outcome.petTax ?? 0, outcome.discount ?? 0,
            outcome.hasPet == true ? 1 : 0, outcome.passengerAge.map(Infant.isInfant) == true ? 1 : 0,
            outcome.hasPromotion == true ? 1 : 0, loyalty - bonus, bonus, outcome.firstBooking == true ? 1 : 0, 0,
            (outcome.totalPrice ?? 0) % SettledChunk.divisor, Int(settledAt.milliseconds) % SettledChunk.divisor,
            Int(outcome.occurredAt.milliseconds) % SettledChunk.divisor,
        ]
        if outcome.status == .rejected, let known = outcome.reason, BookingOutcome.Reason.rejections.contains(known) {
            reason = known.rawValue
        } else if outcome.status == .rejected {
            reason = ""
        }
    }

    /// Creates the delta for a booking's candies, which count on the day of the confirmation.
    init(_ candies: CandyAccounted, _ clock: LocalClock, isReplayed: Bool = false) {
        let day = clock.day(of: candies.confirmedAt).description
        groupingKey = ["candies", Self.chunk(candies.bookingNumber), candies.destination, day, day, ""]
        bookings = [candies.bookingNumber]
        values = [candies.cost, 0, 0, 0, 0, 0, 0, 0, 0, 0, candies.count, 0, 0, 0]
        if isReplayed { reason = "replayed" }
    }

    /// Creates the marker that a part of a rebuild, and the `skipped` empty parts before it, are completely counted.
    /// - Parameter kind: `bookings` or `candies`.
    init(endOf part: Int, skipped: Int? = nil, _ kind: String) {
        groupingKey = ["part", "\(part)", kind, "", "", ""]
        bookings = []
        values = [1 + (skipped ?? 0)] + Array(repeating: 0, count: 13)
    }

    private static func chunk(_ number: Int) -> String { "\(number / SettledChunk.size)" }
}

extension Delta {
    /// Sums the confirmations that have the same grouping key. All other deltas are returned unchanged.
    static func grouped(_ deltas: [Delta]) -> [Delta] {
        var groups: [[String]: Delta] = [:]
        var others: [Delta] = []
        var grouped: Set<Int> = []
        for delta in deltas {
            // A delta stays separate if it is not a confirmation, repeats a booking of this batch, or would make its
            // group's sum too large.
            let isConfirmation = delta.groupingKey[0] == BookingOutcome.Status.confirmed.rawValue
            guard isConfirmation,
                grouped.insert(delta.bookings[0]).inserted, groups[delta.groupingKey]?.add(delta) != false
            else {
                others.append(delta)
                continue
            }
            if groups[delta.groupingKey] == nil { groups[delta.groupingKey] = delta }
        }
        return groups.values + others
    }

    /// Adds another delta to this delta.
    /// - Returns: false, without a change, if the sum would be too large. Lua's numbers are exact only up to 2^53.
    private mutating func add(_ other: Delta) -> Bool {
        guard values[0] + other.values[0] <= 4 * Contract.amounts.upperBound else { return false }
        for index in values.indices { values[index] += other.values[index] }
        bookings += other.bookings
        return true
    }
}
