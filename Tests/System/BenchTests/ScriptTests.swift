import CarameloAMQP
import CarameloContract
import Testing

@testable import caramelo_bench

@Suite("Benchmark: commands and their expected results")
struct ScriptTests {
    private let requests = NumberedRequests(prefix: "bench1")

    @Test("a shop's day has the mix that the manual states")
    func mix() {
        let steps = Array(Script(.day, first: 100, count: 20).steps)
        let counts = [Action.seat, .family, .change, .cancellation].map { action in steps.count { $0.action == action }
        }
        #expect(counts == [11, 2, 2, 1] && steps.count == 16)
    }

    @Test("every outcome has one command, and no flight is overbooked", arguments: LoadKind.allCases)
    func coverage(_ kind: LoadKind) {
        for size in Array(1...41) + [180, 181, 200, 201, 1_000, 3_601] {
            let count = size * kind.checkoutSize
            let script = Script(kind, first: 5_000, count: count)
            let steps = Array(script.steps)
            let indices = steps.flatMap { $0.indices }
            #expect(indices == Array(0..<count))
            #expect(steps.allSatisfy { $0.indices.count == $0.action.outcomes })
            #expect(steps.allSatisfy { step in step.indices.allSatisfy { script.step(at: $0) == step } })

            var seats = [Int](repeating: 0, count: script.flights)
            for step in steps {
                guard let flight = step.flight else { continue }
                for index in step.indices { seats[flight + script.leg(at: index)] += 1 }
            }
            // A search asks for up to four free seats.
            let taken = kind == .browse ? 0...script.seatsPerFlight - 4 : 1...script.seatsPerFlight
            #expect(seats.allSatisfy(taken.contains), "\(count)")
            #expect(kind != .rush || script.flights == 1)

            let amendments = steps.filter { !$0.action.isBooking }
            let changed = amendments.flatMap { $0.booking..<$0.booking + $0.indices.count }
            #expect(changed == Array(5_000 - script.earlierBookings..<5_000))
            #expect(amendments.allSatisfy { script.index(ofAmendment: $0.booking) == $0.indices.lowerBound })
        }
    }

    @Test("a trip change names the three bookings of a family, which have one name")
    func tripChange() throws {
        func body(_ kind: LoadKind, first: Int) -> [UInt8] {
            let messages = ScriptMessages(script: Script(kind, first: first, count: 7), requests: requests)
            return messages.message(for: messages.script.step(at: 4), replyQueue: "").message.body
        }
        let family = try BookingGroup.read(body(LoadKind.trip.preparation, first: 0)).requests
        #expect(try TripChange.read(body(.trip, first: 7)).requestIDs == family.map(\.contents.requestID))
        #expect(family.count == 3 && Set(family.map(\.contents.passengerName)).count == 1)
    }

    @Test("only the expected event is correct, and events of other batches are ignored")
    func events() {
        // The change at index 7 is about booking 97, the cancellation at index 10 about booking 98.
        let messages = ScriptMessages(script: Script(.day, first: 100, count: 20), requests: requests)
        func classification(_ type: String, _ number: Int, name: String = "Pasajero") -> String {
            var event = AMQPMessage(
                body: Array(#"{"request_id":"bench1-\#(number)","passenger_name":"\#(name)"}"#.utf8))
            event.type = type
            return messages.classify(event: event).map { "\($0.index) \($0.isCorrect ? "right" : "wrong")" }
                ?? "ignored"
        }
        #expect(classification(RoutingKey.bookingConfirmed, 104) == "4 right")
        #expect(classification(RoutingKey.bookingRejected, 104) == "4 wrong")
        #expect(classification(RoutingKey.bookingChanged, 97, name: "Viajero 97") == "7 right")
        #expect(classification(RoutingKey.bookingChanged, 97) == "7 wrong")
        #expect(classification(RoutingKey.bookingCancelled, 97, name: "Viajero 97") == "7 wrong")
        #expect(classification(RoutingKey.bookingCancelled, 98) == "10 right")
        #expect(classification(RoutingKey.bookingChanged, 98, name: "Viajero 98") == "10 wrong")
        for number in [97, 120] { #expect(classification(RoutingKey.bookingConfirmed, number) == "ignored") }
        #expect(classification(RoutingKey.bookingCancelled, 96) == "ignored")
    }

    @Test("a refusal or a rejection is a wrong reply")
    func answers() {
        let messages = ScriptMessages(script: Script(.day, first: 100, count: 20), requests: requests)
        func isCorrect(_ number: Int, _ body: String) -> Bool? {
            var reply = AMQPMessage(body: Array(body.utf8))
            reply.correlationID = "\(number)"
            return messages.classify(reply: reply)?.isCorrect
        }
        #expect(
            isCorrect(100, #"{"status":"confirmed"}"#) == true && isCorrect(100, #"{"status":"rejected"}"#) == false)
        #expect(isCorrect(107, #"{"ok":true}"#) == true && isCorrect(107, #"{"ok":false,"code":"not_found"}"#) == false)
        #expect(isCorrect(99, #"{"ok":true}"#) == nil)
    }

    @Test(
        "only a shop's commands name their publisher, and only some kinds ask for replies", arguments: LoadKind.allCases
    )
    func properties(_ kind: LoadKind) {
        let script = Script(kind, first: 100, count: 20)
        for step in script.steps {
            let message = ScriptMessages(script: script, requests: requests).message(for: step, replyQueue: "q").message
            #expect(message.appID == (kind == .plain ? nil : "bench1"))
            #expect(
                message.replyTo == ([.sale, .day, .answered, .checkout, .rush, .browse].contains(kind) ? "q" : nil))
        }
    }

    @Test("mails are complete only when each booking has its confirmation")
    func mails() {
        let ids = ["<b-1.confirmed@x.co>", "<b-1.confirmed@x.co>", "<b-2.registered@x.co>", "<b-3.confirmed@x.co>"]
        let mails = ids.enumerated().map { SlowMailServer.Mail(id: $1, time: UInt64($0) * 100_000_000) }
        let mailing = Mailing(mails, about: ["b-1", "b-2"], connections: nil)
        #expect(mailing.confirmations == 1 && mailing.duplicates == 1 && !mailing.isComplete)
        #expect(abs(mailing.mailsPerSecond - 10) < 0.001)
        #expect(Mailing(mails, about: ["b-1", "b-3"], connections: nil).isComplete)
    }
}
