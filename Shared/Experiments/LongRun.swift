import ArgumentParser
import CarameloAMQP
import CarameloCommandLine
import Foundation
import UnixSignals

/// A command that runs for minutes and evaluates the system, such as the chaos command or the benchmark.
package protocol LongRun: AsyncParsableCommand {
    /// The name in error messages.
    static var name: String { get }
}

extension LongRun {
    /// Runs the command and exits with the status from `run()`, with 2 for wrong usage (ArgumentParser's own status is
    /// 64), or with 3 if the run itself failed, which says nothing about the system.
    package static func main() async {
        do {
            var command = try parse()
            try await command.run()
        } catch let error as TestFailure {
            Output.error.line("\(name): \(error)")
            Foundation.exit(3)
        } catch {
            guard exitCode(for: error) == .validationFailure else { exit(withError: error) }
            Output.error.line(fullMessage(for: error))
            Foundation.exit(2)
        }
    }

    /// Runs `work` to completion. SIGINT and SIGTERM cancel the work, so that it can clean up.
    /// - Throws: ``TestFailure`` if the run itself fails.
    package func finish<Value: Sendable>(
        _ log: ProgressLog, _ work: @escaping @Sendable () async throws -> Value
    ) async throws -> Value {
        let work = Task(operation: work)
        let watcher = Task {
            for await _ in await UnixSignalsSequence(trapping: .sigint, .sigterm) {
                log.line("Interrupted: cleaning up")
                work.cancel()
            }
        }
        defer { watcher.cancel() }
        do {
            return try await work.value
        } catch let failure as TestFailure {
            throw failure
        } catch {
            throw TestFailure(work.isCancelled ? "interrupted" : "the run failed: \(error)")
        }
    }
}

/// Prints the progress of a run.
package struct ProgressLog: Sendable {
    private let start = ContinuousClock.now
    private let output: Output

    package init(to output: Output = .standard) { self.output = output }

    /// Prints a line with the time since the start.
    package func line(_ text: String) {
        output.line("\(output.styled("[\(clock(at: .now))]", .dim)) \(text)")
    }

    /// A time as minutes and seconds since the start.
    package func clock(at time: ContinuousClock.Instant) -> String {
        let seconds = Int((time - start) / .seconds(1))
        return "\(seconds / 60):\(seconds % 60 < 10 ? "0" : "")\(seconds % 60)"
    }
}

/// Removes the credentials from a broker URL, or from several separated by commas.
package func withoutCredentials(_ url: String) -> String {
    guard let nodes = try? AMQPAddress.list(url) else { return "an unreadable URL" }
    return nodes.map { node in
        let vhost = node.vhost == "/" ? "" : node.vhost
        return "\(node.isTLS ? "amqps" : "amqp")://\(node.host):\(node.port)/\(vhost)"
    }.joined(separator: ",")
}
