import CarameloContract
import Logging
import Synchronization
import Testing

@testable import CarameloNotifier

@Suite("A currency that differs from the setting") struct CurrencyLogTests {
    private final class Errors: Sendable {
        let all = Mutex<[String]>([])
    }

    private struct Recorder: LogHandler {
        let errors: Errors
        var logLevel = Logger.Level.error
        var metadata = Logger.Metadata()

        subscript(metadataKey key: String) -> Logger.Metadata.Value? {
            get { metadata[key] }
            set { metadata[key] = newValue }
        }

        func log(event: LogEvent) { errors.all.withLock { $0.append("\(event.message)") } }
    }

    @Test("is logged once, and stops no notification")
    func loggedOnce() async throws {
        let errors = Errors()
        let replica = try notifications(nil, logger: Logger(label: "test") { _ in Recorder(errors: errors) })
        var inEuros = confirmed()
        inEuros.currency = "EUR"
        let dispositions = try await replica.handle([inEuros, rejected(.expired), inEuros].map { delivery($0) })
        #expect(dispositions.map(summary) == ["done", "done", "done"])
        let lines = errors.all.withLock { $0 }
        #expect(lines.count == 1 && ["CURRENCY", "COP", "EUR"].allSatisfy { lines[0].contains($0) })
    }
}
