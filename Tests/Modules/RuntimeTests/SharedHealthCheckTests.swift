import CarameloContract
import CarameloSupport
import Synchronization
import Testing

@testable import CarameloRuntime

@Suite("The shared health check") struct SharedHealthCheckTests {
    @Test("a check that hangs is no failure, and no second check starts beside it")
    func hanging() async throws {
        let starts = Mutex(0)
        let driverCall = Task { try await Task.sleep(for: .hang) }
        defer { driverCall.cancel() }
        let check = SharedHealthCheck(timeout: .milliseconds(10)) {
            starts.withLock { $0 += 1 }
            try await driverCall.value
            return ServiceHealth(of: .stats)
        }
        for _ in 1...5 { #expect(try await check.result() == nil) }
        try await eventually("the check has started") { starts.withLock { $0 } > 0 }
        #expect(starts.withLock { $0 } == 1)
    }
}
