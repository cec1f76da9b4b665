import CarameloContract
import CarameloSupport
import Foundation

/// A count that grows when a message of a route takes effect.
enum RouteEffect {
    /// Rows in PostgreSQL. The value is the SQL after `FROM`: a table and an optional condition.
    case rows(String)
    /// Messages that the services publish with this routing key.
    case published(String)
    /// A number in the report.
    case reported((Report) -> Int)
    /// Notifications in notifier's log.
    case notified

    /// Returns the effect of a route, or nil if the reply shows the effect.
    /// - Throws: `TestFailure` if the route is not listed here.
    static func of(_ route: Route) throws -> RouteEffect? {
        if route.kind == .query || route.isAboutDeadLetters { return nil }
        return switch route.key {
        case "booking.request", "booking.group", "booking.record", "booking.priced":
            .rows("bookings WHERE status = 'confirmed'")
        case "booking.cancel", "booking.group_cancel", "trip.cancel": .rows("bookings WHERE status = 'cancelled'")
        case "trip.exchange": .rows("bookings WHERE replaces IS NOT NULL")
        case "booking.change", "trip.change": .rows("booking_changes")
        case "booking.comment": .rows("comments")
        case "destination.set", "flight.schedule", "flight.reschedule": .rows("changes")
        case "publisher.set": .rows("publisher_terms")
        case "tariff.set": .rows("tariffs")
        case "flight.cancel": .rows("flights WHERE cancelled_at IS NOT NULL")
        case "seats.hold": .rows("held_seats")
        case "seats.release": .rows("holds WHERE content_hash <> 0 AND hold_id NOT IN (SELECT hold_id FROM held_seats)")
        case "customer.forget": .rows("forgotten WHERE bookings > 0")
        case "erasure.completed": nil
        case "mail.reported": .rows("mails WHERE id LIKE 'agency%'")
        // Count the insertions, because each row is deleted as soon as its event is published.
        case "event.refused":
            .rows("pg_stat_user_tables, generate_series(1, n_tup_ins) WHERE relname = 'refused_events'")
        case "booking.resend": .published("mail.requested")
        case "booking.accepted": .published("booking.priced")
        case "figures.settled": .published("figures.checkpoint")
        case "figures.checkpoint": .published("figures.replay")
        case "figures.replay": .published("booking.replayed")
        case "booking.replayed": .published("candy.replayed")
        case "booking.confirmed", "booking.rejected", "booking.cancelled", "booking.recorded":
            .reported { $0.bookingsConfirmed + $0.bookingsRejected + $0.bookingsCancelled }
        case "candy.accounted", "candy.replayed": .reported { $0.candies.count }
        case "booking.changed", "customer.registered", "mail.requested": .notified
        default: throw TestFailure("RouteEffect names no effect of \(route.key)")
        }
    }

    /// Returns the current count. Published messages are counted only from the first call onwards.
    func count(in system: TestSystem) async throws -> Int {
        switch self {
        case .rows(let rows): return try await system.stored("SELECT count(*) FROM \(rows)")
        case .reported(let number): return number(try await system.report())
        case .notified: return system.replicas(of: "notifier")[0].logged.components(separatedBy: " mail=").count - 1
        case .published(let key):
            var raw = try RawChannel(system.amqpURL)
            let count = try raw.waiting(in: "seen.\(key)", arguments: [:])
            raw.close()
            try await system.broker(
                "POST", "bindings/\(system.name)/e/bookings/q/seen.\(key)", #"{"routing_key": "\#(key)"}"#)
            return count
        }
    }
}
