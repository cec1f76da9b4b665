import CarameloAMQP
import CarameloContract
import CarameloSupport
import Testing

@testable import caramelo_bench

@Suite("Benchmark: checkouts")
struct CheckoutTests {
    @Test("the request of a checkout names its hold and the held price")
    func request() throws {
        let script = Script(.checkout, first: 100, count: 20)
        let messages = ScriptMessages(script: script, requests: NumberedRequests(prefix: "bench1"))
        let reply = #"{"flight_id": "f", "seats": 1, "base_fare": 1000, "tax": 50, "pet_tax": 7}"#
        let seat = try JSON.decode(HoldAnswer.Leg.self, from: Array(reply.utf8))
        for step in script.steps {
            let hold = try SeatHold.read(messages.hold(for: step, replyQueue: "q").message.body)
            let request = try JSON.object(messages.message(for: step, replyQueue: "q", held: [seat]).message.body)
            let passenger = messages.requests.request(step.booking)
            let total: Int64 = (passenger.hasPromotion ? 950 : 1_050) + (passenger.hasPet ? 7 : 0)
            #expect(request["hold_id"]?.string == hold.holdID)
            #expect(request["flight_id"]?.string == hold.flights[0].flightID)
            #expect(request["expected_total"]?.integer == total)
        }
    }

    @Test("a refused hold or a rejected request is not counted as a checkout, and fails the run")
    func refusals() {
        let batch = RequestBatch(Script(.checkout, first: 0, count: 3), rate: nil)
        for (index, isCorrect) in [true, false].enumerated() {
            batch.recordOutcome(index, isCorrect: isCorrect)
            batch.recordReply(index, isCorrect: isCorrect)
        }
        #expect(!batch.isFinished)
        batch.recordRefusedHold("too_many_holds")
        let result = caramelo_bench.Measurement(batch.journal)
        #expect(batch.isFinished && !result.isComplete)
        #expect(result.outcomesPerSecond == 1 / result.seconds)
    }
}
