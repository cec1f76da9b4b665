import CarameloContract
import CarameloRuntime
import Glibc
import Logging

/// A stand-in for notifier that poison messages can kill. The passenger's name selects the failure: `Crash`, `Hang` or
/// `Hog`. If `HOLD_QUEUE` is set, the program consumes that queue instead, and never finishes a message, because its
/// dependency is always unavailable.
@main
struct PoisonConsumer {
    static func main() async {
        await runService("notifier", defaultPort: 0) { service in
            let held = service.settings.text("HOLD_QUEUE", default: "")
            if !held.isEmpty {
                return ServicePlan([Subscription(held) { _ in throw DependencyUnavailable("everything", Never()) }])
            }
            let subscription = Subscription(QueueName.notifierSettled) { batch in
                service.logger.info("received", metadata: ["batch": "\(batch.count)"])
                for delivery in batch {
                    let name = try? JSON.decode(BookingOutcome.self, from: delivery.body).passengerName
                    switch name {
                    case "Crash": fatalError("killed by a message")
                    case "Hang": try await Task.sleep(for: .seconds(3_600))
                    case "Hog": exhaustMemory()
                    default: service.logger.info("handled", metadata: ["passenger": "\(name ?? "-")"])
                    }
                }
                return batch.map { _ in .done() }
            }
            return ServicePlan([subscription], hangLimit: .seconds(2))
        }
    }
}

private struct Never: Error {}

/// Allocates memory until the process has used up 1 GiB, as in a small container.
private func exhaustMemory() {
    var limit = rlimit(rlim_cur: 1 << 30, rlim_max: 1 << 30)
    setrlimit(__rlimit_resource_t(RLIMIT_AS.rawValue), &limit)
    var blocks: [[UInt8]] = []
    while true { blocks.append(Array(repeating: 1, count: 1 << 24)) }
}
