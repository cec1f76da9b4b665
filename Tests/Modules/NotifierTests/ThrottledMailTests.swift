import CarameloAMQP
import CarameloContract
import CarameloMailServer
import CarameloSMTP
import Testing

@testable import CarameloNotifier
@testable import CarameloRuntime

@Suite("Throttled mails", .enabled(if: MailServer.isInstalled, serverIsMissing))
struct ThrottledMailTests {
    @Test("wait in a retry queue without using an attempt, for five days at most")
    func waiting() async throws {
        let server = try MailServer()
        defer { server.stop() }
        let replica = try notifications(server)
        let disposition = try await replica.disposition(on: delivery(confirmed(email: "throttled@example.com")))
        let next = try #require(published(disposition).first)
        #expect(next.exchange == "retry.1s" && next.message.headers[FailureHeader.attempts] == nil)
        let state = await replica.mailer?.monitor.state(now: .now + .seconds(25))
        #expect(state?.problem == nil && state?.note?.contains("454 Throttling failure") == true)

        for (days, expected) in [(4, "done"), (6, "retries_exhausted")] {
            var message = next.message
            let since = Timestamp.now.advanced(bySeconds: -days * 86_400)
            message.headers[Delivery.throttledHeader] = .int(Int64(since.milliseconds))
            let returned = AMQPDelivery(
                channel: 1, tag: 1, isRedelivered: false, exchange: "", routingKey: next.routingKey, message: message)
            let disposition = try await notifications(server).disposition(on: Delivery(returned, from: "own", epoch: 1))
            #expect(summary(disposition) == expected)
        }
    }

    @Test("use longer delays if there are many, or if their address is paused")
    func delays() {
        let queues = RetryQueues(RetrySchedule(fast: false))
        let start = ContinuousClock.now
        let mail = delivery(confirmed())
        func queue(pause: Int = 0, after seconds: Int = 0) -> String? {
            let now = start + .seconds(seconds)
            return published(queues.postpone(mail, pause: .seconds(pause), now: now)).first?.exchange
        }
        let names = (0...600).map { _ in queue() }
        #expect([99, 100, 599, 600].map { names[$0] } == ["retry.1s", "retry.5s", "retry.5s", "retry.30s"])
        #expect(queue(after: 1) == "retry.1s" && queue(pause: 40, after: 1) == "retry.30s")
    }

    @Test(
        "are a health problem only if all mails are refused for two minutes",
        arguments: [(true, 1, true), (false, 10, true), (false, 9, false)])
    func health(affectsAll: Bool, addresses: Int, isProblem: Bool) {
        let replica = SimulatedReplica()
        for second in 0...130 {
            replica.attempt("\(second % addresses)", .throttled("454 Throttling", affectsAll: affectsAll), at: second)
            #expect(replica.isFailing(at: second) == (isProblem && second >= 120))
        }
        replica.attempt("a", .sent, at: 131)
        #expect(!replica.isFailing(at: 131))
    }
}
