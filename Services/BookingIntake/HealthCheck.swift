import CarameloContract
import CarameloPostgres

/// Collects the state of the database and of the waiting work from the inbox and from several subjects.
struct HealthCheck: Sendable {
    let database: Database
    /// This replica's `REPORT_TIME_ZONE`.
    let timeZone: String

    /// The reply to `query.health.booking-intake`, read in one round trip. Its time comes from the database's clock,
    /// like the times of bookings and commands.
    /// - Parameter timeout: the time after which the server cancels a statement.
    func read(timeout: Duration = ServiceHealth.checkTimeout) async throws -> ServiceHealth {
        try await database.inStatements { connection throws(PostgresError) in
            connection.enqueue(
                "SELECT set_config('statement_timeout', \(String(Int(timeout / .milliseconds(1)))), true)")
            connection.enqueue(.avoidBitmapScans)
            let inbox = connection.enqueue(
                """
                SELECT \(milliseconds: "now()") AS now_ms, count(*) AS commands,
                    \(milliseconds: "min(stored_at)") AS since_ms
                FROM inbox WHERE number >= 0
                """)
            let pending = connection.enqueue(PendingBookings.summary)
            let due = connection.enqueue(InboxStatus.oldestDueCommand)
            let refusals = connection.enqueue(RefusedEventRows.refusals)
            let expiries = connection.enqueue(ExpiredEvents.recent)
            let offers = connection.enqueue(OfferRows.summary)
            let tariffZone = connection.enqueue(TariffRows.zoneInUse)
            let epochs = connection.enqueue(Incidents.query)
            let indexes = BackgroundIndex.all.map { (title: $0.title, validity: connection.enqueue($0.validity)) }

            let summary = try connection.rows(of: inbox)[0]
            var health = ServiceHealth(of: .bookingIntake, at: try summary.time("now_ms"))
            health.commands = .init(count: try summary.int("commands"), since: try summary.optionalTime("since_ms"))
            health.pending = try .init(pendingBookings: try connection.rows(of: pending)[0])
            if let row = try connection.rows(of: due).first {
                health.due = .init(count: nil, since: try row.time("since_ms"), oldest: try row.string("id"))
            }
            let outdated = try connection.rows(of: offers)[0]
            health.offers = .init(count: try outdated.int("offers"), since: try outdated.optionalTime("since_ms"))
            let refused = try connection.rows(of: refusals).map(ServiceHealth.Refusal.init)
            health.refusals = refused.isEmpty ? nil : refused
            let expired = try connection.rows(of: expiries).map(ServiceHealth.Refusal.init)
            health.expired = expired.isEmpty ? nil : expired
            let incidents = try Incidents(try connection.rows(of: epochs))
            health.loss = incidents.recentLoss(at: health.at)

            var notes: [String] = []
            if health.pending == nil { notes.append("the search for the oldest pending booking has not caught up yet") }
            for index in indexes {
                if try connection.rows(of: index.validity).first?.bool("indisvalid") != true {
                    notes.append("the \(index.title) is not built yet")
                }
            }
            if let zone = try connection.rows(of: tariffZone).first?.optionalString("time_zone"), zone != timeZone {
                notes.append("the tariff still uses the time zone \(zone); set the tariff again to use \(timeZone)")
            }
            if let note = incidents.healthNote(at: health.at) { notes.append(note) }
            let note = notes.isEmpty ? nil : notes.joined(separator: "; ")
            health.dependencies = [ServiceHealth.Dependency("PostgreSQL", problem: nil, note: note)]
            return health
        }
    }
}
