import CarameloAMQP
import CarameloContract
import CarameloSupport
import Testing

@testable import caramelo_bench

@Suite("Benchmark: sales")
struct SaleTests {
    private let messages = ScriptMessages(
        script: Script(.sale, first: 100, count: 8), requests: NumberedRequests(prefix: "bench1"))

    @Test("a sale holds two flights, and books an adult and a child on both under a new address")
    func commands() throws {
        let legs = [
            #"{"flight_id": "a", "seats": 2, "base_fare": 1000, "tax": 50, "pet_tax": 7}"#,
            #"{"flight_id": "b", "seats": 2, "base_fare": 2000, "tax": 50, "pet_tax": 7}"#,
        ]
        let held = try legs.map { try JSON.decode(HoldAnswer.Leg.self, from: Array($0.utf8)) }
        let flights = messages.flights
        try #require(flights.count == 2)
        let (first, second) = (flights[0].flightID, flights[1].flightID)
        let departures = try flights.map { try #require($0.departsAt) }
        #expect(departures[0].advanced(bySeconds: 86_400) < departures[1])
        var addresses: Set<String> = []
        for step in messages.script.steps {
            let hold = try SeatHold.read(messages.hold(for: step, replyQueue: "q").message.body)
            #expect(hold.flights.map(\.flightID) == [first, second])
            #expect(hold.flights.map(\.seats) == [2, 2])

            let (key, message) = messages.message(for: step, replyQueue: "q", held: held)
            let requests = try BookingGroup.read(message.body).requests.compactMap(\.valid)
            #expect(key == RoutingKey.bookingGroup)
            #expect(message.priority == 5)
            #expect(requests.compactMap(\.flightID) == [first, first, second, second])
            #expect(requests.map(\.passengerAge) == [35, 8, 35, 8])
            #expect(requests.compactMap(\.expectedTotal) == [1_050, 1_050, 2_050, 2_050])
            #expect(requests.allSatisfy { $0.holdID == hold.holdID })
            addresses.formUnion(requests.map(\.email))
        }
        #expect(addresses.count == 2)
    }

    @Test("a round ends with its last mail, and is complete only with exactly two mails for each sale")
    func mails() throws {
        func batch(mailsAbout numbers: [Int]) -> RequestBatch {
            let result = RequestBatch(messages.script, rate: nil)
            result.recordConfirm(0..<8, multiple: true)
            for index in 0..<8 { result.recordOutcome(index, isCorrect: true) }
            for index in [0, 4] { result.recordReply(index, isCorrect: true) }
            for number in numbers {
                if let index = messages.index(ofMail: "<bench1-\(number).trip.1f@x.co>") { result.recordMail(index) }
            }
            return result
        }
        // Booking 99 belongs to an earlier batch.
        #expect(!batch(mailsAbout: [99, 100, 100, 104]).isFinished)
        let uneven = caramelo_bench.Measurement(batch(mailsAbout: [100, 100, 101, 104]).journal)
        #expect(!uneven.isComplete)

        let finished = batch(mailsAbout: [100, 100, 104, 104])
        let result = caramelo_bench.Measurement(finished.journal)
        let sales = try #require(result.sales)
        #expect(finished.isFinished && result.isComplete)
        #expect(sales.perSecond == result.outcomesPerSecond / 4)
    }
}
