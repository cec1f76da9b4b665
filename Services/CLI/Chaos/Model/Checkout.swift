/// The messages that one customer sent and received while buying seats.
///
/// Every step was repeated until it had a reply. A step's `period` lasts from the first attempt to the reply, in
/// nanoseconds of the sender's monotonic clock, so the step took effect at some time within that period. The flights of
/// checkouts keep their number of seats, and have no other bookings and no cancellations.
package struct Checkout: Sendable {
    /// A `seats.hold`.
    package struct Hold: Sendable {
        /// The number of seats to hold, by flight.
        package var seats: [String: Int]
        package var seconds: Int
        package var period: ClosedRange<Int>
        package var reply: HoldReply
        package var repliesToDuplicates: [HoldReply] = []
        /// The period of the `seats.release`, which was sent after the reply to the hold; nil if none was sent.
        package var release: ClosedRange<Int>?

        package init(_ seats: [String: Int], seconds: Int, period: ClosedRange<Int>, reply: HoldReply) {
            self.seats = seats
            self.seconds = seconds
            self.period = period
            self.reply = reply
        }
    }

    /// A single request or a group, for at most the held seats. The command is also listed in ``Phase/issued``.
    package struct Purchase: Sendable {
        package var requests: [SentRequest]
        package var period: ClosedRange<Int>

        package init(_ requests: [SentRequest], period: ClosedRange<Int>) {
            self.requests = requests
            self.period = period
        }
    }

    /// The checkout's id, which is also its `hold_id`.
    package var id: String
    /// Nil if the customer books without a hold.
    package var hold: Hold?
    package var purchase: Purchase?
    /// The id of a further request that names the hold, for a passenger whose purchase was accepted.
    package var repetition: String?

    package init(id: String, hold: Hold? = nil, purchase: Purchase? = nil) {
        self.id = id
        self.hold = hold
        self.purchase = purchase
    }

    /// Whether the hold was certainly valid when the purchase was decided.
    package var isGuaranteed: Bool {
        guard let hold, let purchase else { return false }
        return hold.isCertainlyValid(throughout: purchase.period)
    }
}

/// The reply to a `seats.hold`.
package enum HoldReply: Sendable, Hashable {
    /// The seats and fares by flight, and `expires_at` in milliseconds since 1970.
    case granted(seats: [String: Int], fares: [String: Fare], expires: Int)
    case refused(String)

    /// Nil if the hold was refused.
    package var fares: [String: Fare]? { if case .granted(_, let fares, _) = self { fares } else { nil } }
}

extension Checkout.Hold {
    /// The seconds that the database's clock may gain or lose during a hold. A constant offset has no effect.
    private static let clockTolerance = 5
    private static let second = 1_000_000_000

    func isCertainlyValid(throughout times: ClosedRange<Int>) -> Bool {
        let end = min(period.lowerBound + (seconds - Self.clockTolerance) * Self.second, release?.lowerBound ?? .max)
        return reply.fares != nil && period.upperBound <= times.lowerBound && times.upperBound < end
    }

    func isPossiblyValid(within times: ClosedRange<Int>) -> Bool {
        let end = min(period.upperBound + (seconds + Self.clockTolerance) * Self.second, release?.upperBound ?? .max)
        return reply.fares != nil && period.lowerBound <= times.upperBound && times.lowerBound <= end
    }
}

extension Fare {
    /// The fare that applies with `keep_fare`: the base fare and tax that were paid, and the current pet fee. Without
    /// `paid`, the fare is unchanged.
    func keeping(_ paid: Amounts?) -> Fare {
        paid.map { Fare(base: $0.base, tax: $0.tax, petTax: petTax) } ?? self
    }
}

extension SentRequest {
    /// The price of this request at a fare.
    package func amounts(at fare: Fare) -> Amounts {
        fare.keeping(keptFare).amounts(
            hasPet: fields["has_pet"] == .flag(true), hasPromotion: fields["has_promotion"] == .flag(true))
    }

    package var flight: String? { fields["flight_id"]?.text }
    var expectedTotal: Int? { fields["expected_total"]?.integer }
}
