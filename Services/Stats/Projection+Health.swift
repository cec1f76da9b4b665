import CarameloContract
import CarameloLocking
import CarameloRedis
import CarameloRuntime

extension Projection {
    var probe: ServerProbe {
        ServerProbe("Redis", responses: { self.responses.withLock { $0 } }) { try await self.checkWrites() }
    }

    func loginCheck(at address: RedisAddress, _ health: Health) -> BackgroundJob {
        .loginCheck(of: "Redis", health) {
            guard (try? await self.checkWrites()) != nil else { return }
            _ = try await RedisConnection(address: address).evaluate(Scripts.probe)
        }
    }

    private func checkWrites() async throws {
        _ = try await checkingAvailability { try await writeConnection.evaluate(Scripts.writeProbe) }
    }

    /// Adds the state of the statistics in Redis to the reply to `query.health.stats`.
    /// - Throws: if Redis is unavailable or refuses the script.
    func check(_ health: inout ServiceHealth) async throws {
        let state = try await ScriptResult(checkingAvailability { try await readConnection.evaluate(Scripts.state) })
        if try !state.isNull("recent_loss") {
            health.rewound = Timestamp(milliseconds: Int64(try state.int("recent_loss")))
        }
        let note = try RebuildProgress(state).isRebuilding ? "the statistics are being rebuilt" : nil
        health.dependencies.append(ServiceHealth.Dependency("Redis", problem: nil, note: note))
    }
}
