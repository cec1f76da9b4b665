import CarameloCCrypto
import CarameloConnections
import CarameloSupport
import Glibc
import Synchronization
import Testing

@Suite("A connection's thread")
struct ConnectionThreadTests {
    private final class Calls: Sendable {
        let count = Atomic(0)
    }

    @Test("can use OpenSSL while the process exits")
    func exiting() async {
        await #expect(processExitsWith: .success) {
            // Exit handlers run in reverse order, so this handler runs after any handler of OpenSSL.
            atexit {
                guard let context = SSL_CTX_new(TLS_client_method()) else { _exit(1) }
                SSL_CTX_free(context)
            }
            let thread = ConnectionThread(name: "tests")
            await Task(executorPreference: thread) { SSL_CTX_free(SSL_CTX_new(TLS_client_method())) }.value
            exit(0)
        }
    }

    @Test("calls the watcher of a silent socket, however often jobs arrive", arguments: [0, 10])
    func busy(millisecondsBetweenJobs: Int) async throws {
        var ends: [Int32] = [-1, -1]
        try #require(pipe(&ends) == 0)
        let (thread, calls) = (ConnectionThread(name: "tests"), Calls())
        thread.watch(.init(socket: ends[0], interval: 300) { calls.count.add(1, ordering: .relaxed) }, for: calls)
        let start = ContinuousClock.now
        while calls.count.load(ordering: .relaxed) < 3, .now - start < .hang {
            await Task(executorPreference: thread) {}.value
            try await Task.sleep(for: .milliseconds(millisecondsBetweenJobs))
        }
        thread.watch(nil, for: calls)
        thread.stop()
        for end in ends { close(end) }
        #expect(calls.count.load(ordering: .relaxed) >= 3)
        // The first call may come at once, but later calls must respect the interval.
        #expect(.now - start >= .milliseconds(500))
    }
}
