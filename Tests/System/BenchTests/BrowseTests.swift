import CarameloAMQP
import CarameloContract
import CarameloSupport
import Testing

@testable import caramelo_bench

@Suite("Benchmark: searches before checkouts")
struct BrowseTests {
    private let messages = ScriptMessages(
        script: Script(.browse, first: 100, count: 2), requests: NumberedRequests(prefix: "bench1"))

    /// The ids that a search must return, found by applying its filters to the scheduled flights.
    private func matches(of search: Int, in timetable: Timetable, utcOffset hours: Int = 0) -> [String] {
        let query = timetable.query(search)
        let flights = timetable.flights.filter { flight in
            guard let departure = flight.departsAt else { return false }
            let day = Day(of: departure, secondsFromGMT: hours * 3_600)
            return flight.origin == .set(query.origin ?? "") && flight.destination == query.destination
                && query.days?.contains(day) == true
        }
        return flights.sorted { $0.departsAt ?? .earliest < $1.departsAt ?? .earliest }.map(\.flightID)
    }

    private func reply(_ ids: [String]) -> [UInt8] {
        let flights = ids.map { #"{"flight_id":"\#($0)","seats":180}"# }.joined(separator: ",")
        return Array(#"{"flights":[\#(flights)]}"#.utf8)
    }

    private func reply(to search: Int, _ ids: [String]) -> AMQPMessage {
        var message = AMQPMessage(body: reply(ids))
        message.correlationID = "s\(search)"
        return message
    }

    @Test("the searches have the mix that the manual states, in every supported time zone", arguments: [-10, 0, 13])
    func mix(utcOffset: Int) throws {
        let timetable = try #require(messages.timetable)
        let found = (50..<100).map { matches(of: $0, in: timetable, utcOffset: utcOffset) }
        #expect([2, 14, 60].map { size in found.count { $0.count == size } } == [40, 8, 2])
        for (search, ids) in zip(50..., found) { #expect(timetable.isCorrect(reply(ids), forSearch: search)) }
        #expect(Set((50..<100).map { timetable.query($0).seats }) == [1, 2, 3, 4])
    }

    @Test("a reply with missing, additional, reordered or other flights is wrong, and so is a refusal")
    func wrongReplies() throws {
        let timetable = try #require(messages.timetable)
        let ids = matches(of: 5, in: timetable)
        let lists: [[String]] = [
            [], Array(ids.dropLast()), ids + ["other"], ["other"] + ids, ids.reversed(), ids.map { $0 + "0" },
        ]
        for list in lists { #expect(!timetable.isCorrect(reply(list), forSearch: 5), "\(list)") }
        #expect(!timetable.isCorrect(Array(#"{"ok":false,"code":"invalid_request"}"#.utf8), forSearch: 5))
    }

    @Test("a checkout starts once, when all its searches are answered in any order")
    func start() throws {
        let timetable = try #require(messages.timetable)
        let batch = RequestBatch(messages.script, rate: nil)
        let publisher = try #require(SearchPublisher(messages, batch))
        let started = ((1..<100).reversed() + [50]).map {
            publisher.record(reply(to: $0, matches(of: $0, in: timetable)))
        }
        #expect(started.compactMap(\.self) == [1] && started[49] == 1)
        let searches = try #require(caramelo_bench.Measurement(batch.journal).searches)
        #expect(searches.asked == 100 && searches.answers == 99 && searches.wrong == 0)
    }

    @Test("a wrong or unanswered search fails the run, although every checkout has its outcome")
    func failures() throws {
        let timetable = try #require(messages.timetable)
        func isComplete(lastReply ids: [String]?) throws -> Bool {
            let batch = RequestBatch(messages.script, rate: nil)
            let publisher = try #require(SearchPublisher(messages, batch))
            for search in 0..<99 { _ = publisher.record(reply(to: search, matches(of: search, in: timetable))) }
            if let ids { _ = publisher.record(reply(to: 99, ids)) }
            batch.recordConfirm(0..<2, multiple: true)
            for index in 0..<2 {
                batch.recordOutcome(index, isCorrect: true)
                batch.recordReply(index, isCorrect: true)
            }
            return caramelo_bench.Measurement(batch.journal).isComplete
        }
        #expect(try isComplete(lastReply: matches(of: 99, in: timetable)))
        #expect(try !isComplete(lastReply: []))
        #expect(try !isComplete(lastReply: nil))
    }

    @Test("the checkout books its held seat as a group")
    func group() throws {
        let step = messages.script.step(at: 1)
        let leg = #"{"flight_id": "f", "seats": 1, "base_fare": 1000, "tax": 50, "pet_tax": 7}"#
        let seat = try JSON.decode(HoldAnswer.Leg.self, from: Array(leg.utf8))
        let (key, message) = messages.message(for: step, replyQueue: "q", held: [seat])
        let hold = try SeatHold.read(messages.hold(for: step, replyQueue: "q").message.body)
        #expect(key == RoutingKey.bookingGroup)
        #expect(try BookingGroup.read(message.body).requests.map { $0.valid?.holdID } == [hold.holdID])
    }

    @Test("at a rate, searches are evenly spaced, and a checkout is due with its last search")
    func latency() {
        var journal = RequestBatch(messages.script, rate: 2).journal
        let start = journal.schedule.start
        // Search 99 is due after 990 ms.
        journal.searchReplies[99] = start + 995_000_000
        journal.arrived[1] = start + 1_020_000_000
        let waits = journal.searchWaits + journal.waits(until: journal.arrived)
        #expect(waits.map { (Double($0) / 1e6).rounded() } == [5, 30])
    }

    @Test("options count the searches of browse, and the outcomes of other kinds")
    func options() {
        #expect([1, 50, 51, 20_000].map(LoadKind.browse.outcomes(forOption:)) == [1, 1, 2, 400])
        #expect(LoadKind.checkout.outcomes(forOption: 51) == 51)
        #expect([1, 4, 5].map(LoadKind.sale.outcomes(forOption:)) == [4, 4, 8])
    }
}
