import CarameloContract

/// Findings about replicas of booking-intake that do not all have the same database and the same broker.
extension HealthChecks {
    var databaseFindings: [Finding] { [differentDatabases, sharedDatabase].compactMap(\.self) }

    /// Checks the admission of databases independently. A replica that cannot use its database is left out, because it
    /// may still report the id from before a restart of the server.
    var differentDatabases: Finding? {
        let working = replies.started(.bookingIntake).filter { $0.serverError == nil }.compactMap(\.replica)
        guard Set(working.compactMap(\.database?.id)).count > 1 else { return nil }
        let uses = working.compactMap { replica in replica.database.map { "\(replica.host ?? "?"): \($0.address)" } }
        let list = Set(uses).sorted().joined(separator: "; ")
        let text = localized(
            "the replicas of booking-intake work with different databases (\(list))",
            "las réplicas de booking-intake trabajan con bases de datos distintas (\(list))")
        let fix = localized(
            "stop the replicas whose `DATABASE_URL` is wrong. Keep their database: it may be the only record of some sales",
            "detenga las réplicas con un `DATABASE_URL` incorrecto. Conserve su base de datos: "
                + "puede ser el único registro de algunas ventas")
        return problem("databases_differ", text, fix)
    }

    private var sharedDatabase: Finding? {
        let warnings = replies.started(.bookingIntake).flatMap { $0.warnings ?? [] }
        guard warnings.contains(where: { $0.part == ServiceHealth.Problem.sharedDatabase }) else { return nil }
        let text = localized(
            "a booking-intake of another installation uses the same PostgreSQL database, and can take events and mails away",
            "un booking-intake de otra instalación usa la misma base de PostgreSQL, y puede desviar eventos y correos")
        let fix = localized(
            "find its host in `pg_stat_activity`, stop it, and correct its `DATABASE_URL` or `AMQP_URL`",
            "busque su equipo en `pg_stat_activity`, deténgalo y corrija su `DATABASE_URL` o `AMQP_URL`")
        return problem("database_shared", text, fix)
    }

    private func problem(_ code: String, _ text: String, _ fix: String) -> Finding {
        Finding(level: .problem, code: code, service: HealthReporter.bookingIntake.rawValue, text: text, fix: fix)
    }
}
