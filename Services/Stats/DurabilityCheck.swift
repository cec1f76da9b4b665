import CarameloRedis
import CarameloRuntime
import Logging

/// Checks that Redis persists its data and evicts no keys.
struct DurabilityCheck: Sendable {
    /// The required settings. Each has its field in INFO as a fallback, because hosted Redis often refuses CONFIG.
    private static let requirements = [
        (setting: "appendonly", value: "yes", section: "persistence", field: "aof_enabled:1"),
        (setting: "maxmemory-policy", value: "noeviction", section: "memory", field: "maxmemory_policy:noeviction"),
    ]

    let address: RedisAddress
    let logger: Logger

    /// Runs the check once, when the service starts.
    var job: BackgroundJob {
        BackgroundJob("durability check", retryDelay: .seconds(60)) {
            await check()
            return .never
        }
    }

    /// Logs a warning for each setting that risks data loss or cannot be read.
    func check() async {
        let redis = RedisConnection(address: address)
        for requirement in Self.requirements {
            do throws(RedisError) {
                let isSatisfied =
                    if let value = try await configured(requirement.setting, redis) {
                        value == requirement.value
                    } else {
                        try await redis.command("INFO", requirement.section).string?
                            .split(whereSeparator: \.isNewline).contains { $0 == requirement.field } == true
                    }
                if isSatisfied { continue }
                logger.warning(
                    "Redis may lose the statistics, which are then rebuilt",
                    metadata: ["wanted": "\(requirement.setting) \(requirement.value)"])
            } catch {
                logger.warning(
                    "cannot read the persistence settings of Redis",
                    metadata: ["wanted": "\(requirement.setting) \(requirement.value)", "error": "\(error)"])
            }
        }
    }

    /// The value of a setting; `nil` if Redis refuses CONFIG.
    private func configured(_ setting: String, _ redis: RedisConnection) async throws(RedisError) -> String? {
        do throws(RedisError) {
            return try await redis.command("CONFIG", "GET", setting).elements?.last?.string
        } catch {
            if case .server = error.code { return nil }
            throw error
        }
    }
}
