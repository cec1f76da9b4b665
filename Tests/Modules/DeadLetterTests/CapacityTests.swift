import CarameloAMQP
import CarameloContract
import Testing

@testable import CarameloDeadLetter

/// Tests the accounting of the store's disk space and of the deferral budget.
@Suite struct CapacityTests {
    private let padded: AMQPMessage = {
        var message = AMQPMessage(body: Array("short".utf8))
        message.messageID = "m1"
        message.headers["padding"] = .array([.text(String(repeating: "x", count: 100_000))])
        return message
    }()

    @Test func headersAndDuplicatesAreCounted() {
        let letter = Letter(padded, exchange: Exchange.deadLetters, routingKey: QueueName.intakeRequests)
        let messages = (0..<3).flatMap { _ in EncodedRecord(.letter(letter, isRedelivered: true)).messages }
        var state = StoreState()
        var applier = LogApplier()
        for (offset, message) in messages.enumerated() { applier.apply(message, at: offset, into: &state) }
        #expect(state.letters.count == 1)
        #expect(300_000..<303_000 ~= state.storedBytes)
        #expect(100_000..<100_100 ~= padded.sizeWithHeaders)
    }

    @Test func deferralsEndAtTheLimit() {
        let budget = DeferralBudget(limit: 100, delay: .seconds(600))
        #expect(budget.spend(60) && !budget.isExhausted)
        #expect(!budget.spend(41) && budget.isExhausted)
        #expect(budget.spend(40))
        // Letters that return from the delay add nothing.
        #expect(budget.spend(0))
        #expect(!budget.spend(1, at: .now + .seconds(86_400)))
    }

    @Test func theBudgetIsRenewedWhenDeferredLettersHaveReturned() {
        let start = ContinuousClock.now
        let budget = DeferralBudget(limit: 100, delay: .seconds(600))
        #expect(budget.spend(100, at: start) && !budget.spend(1, at: start))
        budget.recordFreeSpace(at: start + .seconds(599))
        #expect(!budget.isExhausted && !budget.spend(1))
        budget.recordFreeSpace(at: start + .seconds(600))
        #expect(budget.spend(100))
    }
}
