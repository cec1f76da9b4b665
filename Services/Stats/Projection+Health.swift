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
        let state = try await checkingAvailability { try await readConnection.evaluate(Scripts.state) }.elements ?? []
        let values = state.map(\.string)
        // The statistics are complete if a generation exists, no rebuild is pending, and no part is missing.
        let isComplete = values.count == 5 && values[0] != nil && values[1] == nil && (values[4] ?? "0") == "0"
        let note = isComplete ? nil : "the statistics are being rebuilt"
        health.dependencies.append(ServiceHealth.Dependency("Redis", problem: nil, note: note))
    }
}
