import CarameloLocking
import CarameloRedis
import CarameloRuntime
import Logging

/// Checks that Redis persists its data and evicts no keys.
struct DurabilityCheck: Sendable {
    /// A required setting. Its field in INFO is read first, because hosted Redis often refuses CONFIG.
    struct Requirement {
        let setting: String
        let value: String
        let section: String
        let field: String
        let fieldValue: String

        static let persistence = Requirement(
            setting: "appendonly", value: "yes", section: "persistence", field: "aof_enabled", fieldValue: "1")
        static let noEviction = Requirement(
            setting: "maxmemory-policy", value: "noeviction", section: "memory", field: "maxmemory_policy",
            fieldValue: "noeviction")
    }

    let address: RedisAddress
    let logger: Logger

    /// Logs both settings at startup, and then checks for evictions twice a minute. Only evictions cause a warning in
    /// the replica's health: stats detects and repairs the loss of all recent data, but not the loss of single keys.
    func job(_ health: Health) -> BackgroundJob {
        let hasLogged = Locked(false)
        let warning =
            "Redis may evict statistics, and reports would then be wrong: "
            + "set `maxmemory-policy noeviction`, and run `stats rebuild`"
        return BackgroundJob("durability check", every: .seconds(30), startsAtOnce: true) {
            if !hasLogged.withLock({ $0 }) { try await logRisks() }
            hasLogged.withLock { $0 = true }
            health.warn("Redis evictions", try await isMet(.noEviction) == false ? warning : nil)
        }
    }

    /// Logs a warning for each setting that risks data loss or cannot be read.
    func logRisks() async throws {
        for requirement in [Requirement.persistence, .noEviction] {
            let metadata: Logger.Metadata = ["wanted": "\(requirement.setting) \(requirement.value)"]
            switch try await isMet(requirement) {
            case true: break
            case false: logger.warning("Redis may lose the statistics", metadata: metadata)
            case nil: logger.warning("cannot read the persistence settings of Redis", metadata: metadata)
            }
        }
    }

    /// - Returns: `nil` if Redis does not reveal the setting.
    private func isMet(_ requirement: Requirement) async throws -> Bool? {
        let lines = try await reply(to: "INFO", requirement.section)?.string?.split(whereSeparator: \.isNewline)
        if let line = lines?.first(where: { $0.hasPrefix(requirement.field + ":") }) {
            return line == "\(requirement.field):\(requirement.fieldValue)"
        }
        let value = try await reply(to: "CONFIG", "GET", requirement.setting)?.elements?.last?.string
        return value.map { $0 == requirement.value }
    }

    /// - Returns: `nil` if Redis refuses the command.
    private func reply(to command: String...) async throws(RedisError) -> RedisReply? {
        do throws(RedisError) {
            // A refused command closes its connection, so the statistics' connections are not used.
            return try await RedisConnection(address: address).command(command)
        } catch {
            if case .server = error.code { return nil }
            throw error
        }
    }
}
