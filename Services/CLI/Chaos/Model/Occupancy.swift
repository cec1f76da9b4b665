/// Computes lower and upper bounds on the number of seats of one flight that were sold or held. Delayed messages only
/// widen the bounds, so they cannot cause a false finding.
struct Occupancy {
    private struct Customer {
        let checkout: Checkout
        let held: Int
        let sold: Int
    }

    let seats: Int
    private let customers: [Customer]

    init(of flight: String, _ checkouts: [Checkout], _ oracle: Oracle) {
        seats = oracle.flights[flight]?.seats ?? 0
        customers = checkouts.map { checkout in
            let sold = checkout.purchase?.requests.count {
                $0.flight == flight && oracle.bookings[$0.id]?.isLive == true
            }
            return Customer(checkout: checkout, held: checkout.hold?.seats[flight] ?? 0, sold: sold ?? 0)
        }
    }

    /// The largest number of seats that were certainly sold or held at the same time. That number can rise only when a
    /// reply arrives, so only the times of replies are examined.
    var certainPeak: Int {
        let periods = customers.flatMap { [$0.checkout.hold?.period, $0.checkout.purchase?.period] }
        return periods.compactMap(\.self).map { minimum(at: $0.upperBound) }.max() ?? 0
    }

    /// Whether this many seats were certainly free during a whole period.
    func hasRoom(for wanted: Int, throughout period: ClosedRange<Int>) -> Bool {
        let maximum = count {
            $0.isPossiblyValid(within: period)
        } isSold: {
            $0.period.lowerBound <= period.upperBound
        }
        return maximum + wanted <= seats
    }

    private func minimum(at time: Int) -> Int {
        count {
            $0.isCertainlyValid(throughout: time...time)
        } isSold: {
            $0.period.upperBound <= time
        }
    }

    /// Counts the seats that are held or sold. A purchase uses the customer's held seats, so these seats count once.
    private func count(isHeld: (Checkout.Hold) -> Bool, isSold: (Checkout.Purchase) -> Bool) -> Int {
        customers.reduce(0) { sum, customer in
            let held = customer.checkout.hold.map(isHeld) == true ? customer.held : 0
            let sold = customer.checkout.purchase.map(isSold) == true ? customer.sold : 0
            return sum + max(held, sold)
        }
    }
}
