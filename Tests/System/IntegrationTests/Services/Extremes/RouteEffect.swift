import CarameloContract
import CarameloSupport
import Foundation

/// A count that grows when a message of a route takes effect.
enum RouteEffect {
    /// Rows in PostgreSQL: a table, with or without a condition.
    case rows(String)
    /// Messages that the services publish with this routing key.
    case published(String)
    /// A number in the report.
    case reported((Report) -> Int)
    /// Notifications in notifier's log.
    case notified

    /// Nil for routes whose effect is told by their reply.
    /// - Throws: for a route that is missing here.
    static func of(_ route: Route) throws -> RouteEffect? {
        if route.kind == .query || route.isAboutDeadLetters { return nil }
        return switch route.key {
        case "booking.request", "booking.group", "booking.record", "booking.priced":
            .rows("bookings WHERE status = 'confirmed'")
        case "booking.cancel", "booking.group_cancel", "trip.cancel": .rows("bookings WHERE status = 'cancelled'")
        case "trip.exchange": .rows("bookings WHERE replaces IS NOT NULL")
        case "booking.change", "trip.change": .rows("booking_changes")
        case "booking.comment": .rows("comments")
        case "destination.set", "flight.schedule": .rows("changes")
        case "flight.cancel": .rows("flights WHERE cancelled_at IS NOT NULL")
        case "seats.hold": .rows("held_seats")
        case "seats.release": .rows("holds WHERE content_hash <> 0 AND hold_id NOT IN (SELECT hold_id FROM held_seats)")
        case "customer.forget": .rows("forgotten WHERE bookings > 0")
        case "mail.reported": .rows("mails WHERE id LIKE 'agency%'")
        // The inserted rows, because each is deleted as soon as its event is published.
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

    /// Published messages are counted from the first call on.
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
