import CarameloContract
import CarameloPostgres
import CarameloRuntime

extension BookingStore {
    /// The reply to `query.health.booking-intake`. Its time comes from the database's clock, like the times of bookings
    /// and commands.
    func health() async throws -> ServiceHealth {
        // Fails if the database is reachable, but can't store bookings because no epoch can begin.
        try await run("SELECT current_epoch()")
        let pending = try await pendingBookings(within: .milliseconds(700))
        let inbox = try await inboxStatus()
        var notes: [String] = []
        if pending == nil { notes.append("the search for the oldest pending booking has not caught up yet") }
        for index in BackgroundIndex.all {
            if try await !isBuilt(index) { notes.append("the \(index.title) is not built yet") }
        }
        let now = try await run("SELECT (date_part('epoch', now()) * 1000)::bigint AS now_ms")[0].time("now_ms")
        let incidents = try await incidents()
        if let note = incidents.healthNote(at: now) { notes.append(note) }
        var health = ServiceHealth(of: .bookingIntake, at: now)
        let note = notes.isEmpty ? nil : notes.joined(separator: "; ")
        health.dependencies = [ServiceHealth.Dependency("PostgreSQL", problem: nil, note: note)]
        health.loss = incidents.recentLoss(at: now)
        health.pending = pending
        health.commands = ServiceHealth.Waiting(
            count: inbox.commands, since: inbox.commands == 0 ? nil : now.advanced(bySeconds: -inbox.oldestSeconds))
        health.due = try await oldestDueCommand()
        let refusals = try await refusals()
        if !refusals.isEmpty { health.refusals = refusals }
        return health
    }
}
