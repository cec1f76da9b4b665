import CarameloContract

/// The finding about another installation in the Redis database of stats.
extension HealthChecks {
    var sharedRedisFindings: [Finding] {
        // stats cannot distinguish two databases of this installation from two installations.
        guard let cause = sharedRedisWarning?.error, differentDatabases == nil else { return [] }
        let text = localized("the statistics are wrong: \(cause)", "las estadísticas son incorrectas: \(cause)")
        let fix = localized(
            "give the other installation its own Redis database in `REDIS_URL`, or stop it. "
                + "stats then rebuilds the statistics automatically",
            "asigne a la otra instalación su propia base de datos de Redis en `REDIS_URL`, o deténgala. "
                + "Luego stats reconstruye las estadísticas automáticamente")
        let service = HealthReporter.stats.rawValue
        return [Finding(level: .problem, code: "redis_shared", service: service, text: text, fix: fix)]
    }

    private var sharedRedisWarning: ServiceHealth.Problem? {
        replies.byService[.stats]?.flatMap { $0.warnings ?? [] }.first { $0.part == ServiceHealth.Problem.sharedRedis }
    }
}
