import CarameloContract
import CarameloLocking
import CarameloRedis
import CarameloRuntime

extension Projection {
    /// The probe also warns of another installation in this Redis database. Every replica has to look for that state,
    /// because only one replica receives the checkpoints.
    func probe(_ health: Health) -> ServerProbe {
        ServerProbe("Redis", responses: { self.responses.withLock { $0 } }) {
            health.warn(ServiceHealth.Problem.sharedRedis, try await self.checkWrites().sharing)
        }
    }

    func loginCheck(at address: RedisAddress, _ health: Health) -> BackgroundJob {
        .loginCheck(of: "Redis", health) {
            guard (try? await self.checkWrites()) != nil else { return }
            _ = try await RedisConnection(address: address).evaluate(Scripts.probe)
        }
    }

    private func checkWrites() async throws -> StatisticsState {
        try await state(from: Scripts.writeProbe, on: writeConnection)
    }

    /// Adds the state of the statistics in Redis to the reply to `query.health.stats`.
    /// - Throws: if Redis is unavailable or refuses the script.
    func check(_ health: inout ServiceHealth) async throws {
        let state = try await state(from: Scripts.state, on: readConnection)
        health.rewound = state.recentLoss
        // Different URLs can name the same database, and equal URLs can name different databases.
        health.settings = ["REDIS_URL": ComparedSettings.fingerprint(of: "\(state.server)/\(databaseNumber)")]
        let note = state.isRebuilding ? "the statistics are being rebuilt" : nil
        health.dependencies.append(ServiceHealth.Dependency("Redis", problem: nil, note: state.sharing ?? note))
    }

    private func state(from script: RedisScript, on redis: RedisConnection) async throws -> StatisticsState {
        let arguments = StatisticsState.arguments(virtualHost: virtualHost)
        return try await StatisticsState(
            ScriptResult(checkingAvailability { try await redis.evaluate(script, arguments) }))
    }
}
