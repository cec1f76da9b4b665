import CarameloContract
import CarameloLocking
import CarameloRuntime
import Metrics

/// Metrics for the bookings that this replica confirms, rejects and cancels. The last increments are lost if the
/// process is killed, so only the report is exact.
final class BookingCounters: Sendable {
    private struct Destination: Sendable {
        let confirmed: Counter
        let sales: Counter
        let cancelled: Counter
        let refunds: Counter

        init(_ name: String) {
            let labels = [("destination", name)]
            confirmed = Counter(label: "caramelo.confirmed.bookings", dimensions: labels)
            sales = Counter(label: "caramelo.takings.cents", dimensions: labels)
            cancelled = Counter(label: "caramelo.cancelled.bookings", dimensions: labels)
            refunds = Counter(label: "caramelo.refunds.cents", dimensions: labels)
        }
    }

    private let destinations = Locked<[String: Destination]>([:])
    private let rejections: [BookingOutcome.Reason: Counter]
    /// These totals exist from the start. A destination's series begins with its first sale, which Prometheus does not
    /// see as an increase.
    private let allSales = Counter(label: "caramelo.all_takings.cents")
    private let allRefunds = Counter(label: "caramelo.all_refunds.cents")
    private let duration = Timer(label: "caramelo.booking.duration")

    /// The maximum number of destinations with their own counters. Further destinations are counted as `other`.
    private static let maxDestinations = 50

    init() {
        rejections = Dictionary(
            uniqueKeysWithValues: BookingOutcome.Reason.rejections.map { reason in
                (reason, Counter(label: "caramelo.rejected.bookings", dimensions: [("reason", reason.rawValue)]))
            })
    }

    /// Counts bookings that were confirmed just now, even if a requested cancellation followed at once.
    func confirmed(_ bookings: [StoredBooking]) {
        for booking in bookings {
            guard let confirmedAt = booking.decision?.at else { continue }
            duration.recordMilliseconds(max(0, confirmedAt.milliseconds - booking.request.acceptedAt.milliseconds))
        }
        for (destination, sum) in Self.sums(of: bookings) {
            let counters = counters(of: destination)
            counters.confirmed.increment(by: sum.count)
            counters.sales.increment(by: sum.cents)
            allSales.increment(by: sum.cents)
        }
        cancelled(bookings.filter { $0.status == .cancelled })
    }

    /// Counts bookings that were cancelled just now.
    func cancelled(_ bookings: [StoredBooking]) {
        for (destination, sum) in Self.sums(of: bookings) {
            let counters = counters(of: destination)
            counters.cancelled.increment(by: sum.count)
            counters.refunds.increment(by: sum.cents)
            allRefunds.increment(by: sum.cents)
        }
    }

    /// Counts a request that was stored just now, if it was rejected.
    func stored(_ booking: StoredBooking, by request: Delivery) {
        guard booking.status == .rejected, let reason = booking.reason else { return }
        rejections[reason]?.increment()
        PublisherTelemetry.shared.recordRejection(of: request, reason: reason.rawValue)
    }

    private static func sums(of bookings: [StoredBooking]) -> [String: (count: Int, cents: Int)] {
        bookings.reduce(into: [:]) { sums, booking in
            let (count, cents) = sums[booking.destination ?? "", default: (0, 0)]
            sums[booking.destination ?? ""] = (count + 1, cents + (booking.decision?.totalPrice ?? 0))
        }
    }

    private func counters(of destination: String) -> Destination {
        destinations.withLock { destinations in
            if let known = destinations[destination] { return known }
            let isFull = destinations.count >= Self.maxDestinations
            let counters = Destination(isFull ? "other" : destination)
            if !isFull { destinations[destination] = counters }
            return counters
        }
    }
}
