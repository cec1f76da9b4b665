import ArgumentParser
import CarameloCommandLine
import CarameloLanguages
import CarameloRedis
import CarameloRuntime

/// The command `stats rebuild`, which requests a full rebuild and shows its progress.
struct Rebuild: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Rebuilds (backfills) all statistics from the bookings that are settled in PostgreSQL.",
        discussion: """
            The command stores a request in Redis (REDIS_URL) for the running services. booking-intake then \
            republishes all bookings, and reports are marked as being rebuilt until the rebuild finishes. Candies are \
            counted with candy-accounting's current settings. The rebuild continues if this program ends.

            Exit status: 0 when everything is rebuilt, 69 when Redis can't be reached, 78 for a wrong setting.
            """)

    @Flag(help: "Don't wait for the end of the rebuild.")
    var noWait = false

    func run() async throws {
        try await withErrorReporting {
            let settings = try Settings()
            let redis = RedisConnection(address: try RedisAddress(of: settings))
            _ = try await redis.evaluate(Scripts.renew, ["0", "", "1", "stats rebuild"])
            if noWait {
                return Output.standard.line("started: reports are marked as incomplete until the rebuild finishes")
            }
            Output.error.line("waiting for the next checkpoint of booking-intake")
            var bar: ProgressBar?
            var sharing: String?
            let arguments = StatisticsState.arguments(virtualHost: settings.virtualHost)
            while true {
                let progress = try await StatisticsState(ScriptResult(redis.evaluate(Scripts.state, arguments)))
                guard progress.isRebuilding else { break }
                if sharing == nil, let cause = progress.sharing {
                    Output.error.line("the rebuild waits, because \(cause.printable)")
                }
                sharing = progress.sharing
                if progress.missingParts > 0 {
                    if bar == nil { bar = ProgressBar("Rebuilding", total: progress.totalParts, output: .error) }
                    bar?.show(progress.totalParts - progress.missingParts)
                }
                try await Task.sleep(for: .milliseconds(200))
            }
            bar?.finish()
            Output.standard.line("rebuilt")
        }
    }
}
