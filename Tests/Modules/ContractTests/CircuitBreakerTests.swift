import CarameloClient
import Synchronization
import Testing

@Suite("The circuit breaker of queries") struct CircuitBreakerTests {
    private let start = ContinuousClock.now
    private static let timeout = ClientError.noAnswer("answer", within: .seconds(5))

    @Test("repeats the last error until its pause has ended", arguments: [(timeout, 10), (.refused("no access"), 60)])
    func pause(error: ClientError, seconds: Int) throws {
        let breaker = CircuitBreaker(pause: .seconds(10), pauseAfterRefusal: .seconds(60))
        breaker.recordFailure(error, at: start)
        #expect(throws: error) { try breaker.check(at: start + .seconds(seconds - 1)) }
        try breaker.check(at: start + .seconds(seconds))
    }

    @Test("reports each outage once")
    func outages() {
        let reports = Mutex(0)
        let breaker = CircuitBreaker(pause: .seconds(10)) { _ in reports.withLock { $0 += 1 } }
        func count(afterFailureAt second: Int) -> Int {
            breaker.recordFailure(Self.timeout, at: start + .seconds(second))
            return reports.withLock { $0 }
        }
        let counts = [0, 600, 1_200, 2_100].map(count)
        breaker.recordReply()
        let countAfterReply = count(afterFailureAt: 2_101)
        #expect(counts == [1, 1, 1, 2] && countAfterReply == 3)
    }
}
