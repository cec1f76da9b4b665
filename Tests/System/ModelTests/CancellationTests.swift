import CarameloModel
import Testing

@Suite("Oracle: cancellations and duplicates")
struct CancellationTests {
    private let request = Sample.request("a", ["flight_id": .text("F")])

    private func booked() throws -> Oracle {
        try #require(
            Oracle.after([
                ([(.schedule(Sample.flight(1)), .done)], [:]),
                ([(.request(request), nil)], ["a": Sample.confirmed(request)]),
            ]))
    }

    @Test("reverses the booking, but keeps the 500 bonus points and the customer")
    func reversesBooking() throws {
        var oracle = try booked()
        #expect(oracle.statistics()["candies"] == 3)
        #expect(oracle.statistics()["infants"] == 1)
        #expect(oracle.seatsTaken(on: "F") == 1)
        let cancelled = Sample.confirmed(request).cancelled
        #expect(oracle.check([(.cancel("a"), .done), (.cancel("a"), .done)], ["a": cancelled]).isEmpty)
        #expect(oracle.check([(.cancel("a"), .done)]).isEmpty)
        var expected = ReportStatistics(counts: ["bookings_cancelled": 1, "loyalty_points": 500], customers: 1)
        #expect(oracle.statistics().differences(from: expected).isEmpty)
        expected.customers = nil
        #expect(
            oracle.statistics(of: "Cartagena", days: "2026-11-21"..."2026-11-22").differences(from: expected).isEmpty)
        #expect(oracle.statistics(days: "2026-11-22"..."2026-11-22")["bookings_cancelled"] == 0)
        #expect(oracle.customers["juan@example.com"]?.points == 500)
        #expect(oracle.customers["juan@example.com"]?.bookings == 0)
        #expect(oracle.seatsTaken(on: "F") == 0)
    }

    @Test("has one correct reply if nothing else is in flight")
    func replies() throws {
        let oracle = try booked()
        for reply in [Reply.refused("not_found"), .refused("not_confirmed"), .superseded] {
            var copy = oracle
            #expect(!copy.check([(.cancel("a"), reply)], ["a": Sample.confirmed(request).cancelled]).isEmpty)
        }
        var copy = oracle
        #expect(copy.check([(.cancel("a"), .done)]).map(\.problem) == ["was not cancelled"])
        #expect(copy.check([(.cancel("b"), .refused("not_found"))]).isEmpty)
        #expect(copy.check([(.cancel("b"), .done)]).count == 1)
        let invalid = Sample.request("c", ["passenger_age": .null, "flight_id": .text("F")])
        let outcome = Sample.rejected(invalid, "invalid_request", problems: ["passenger_age"])
        #expect(copy.check([(.request(invalid), nil)], ["c": outcome]).isEmpty)
        #expect(copy.check([(.cancel("c"), .refused("not_confirmed"))]).isEmpty)
        #expect(copy.check([(.cancel("c"), .done)]).count == 1)
    }

    @Test("is refused after the departure")
    func flown() throws {
        var oracle = try booked()
        let left = FlightChange("F", to: "Cartagena", departs: "2020-01-01T00:00:00Z", seats: 1, force: true)
        #expect(oracle.check([(.schedule(left), .done)]).isEmpty)
        var copy = oracle
        #expect(copy.check([(.cancel("a"), nil)], ["a": Sample.confirmed(request).cancelled]).count == 1)
        #expect(oracle.check([(.cancel("a"), .refused("flight_departed"))]).isEmpty)
    }

    @Test("has the corrected name")
    func correctedName() throws {
        var oracle = try booked()
        #expect(oracle.check([(.correct("a", name: "Ana", revision: 1), .done)]).isEmpty)
        var cancelled = Sample.confirmed(request).cancelled
        let former = cancelled
        cancelled.echo["passenger_name"] = .text("Ana")
        #expect(oracle.bookings["a"]?.cancelled == cancelled)
        var copy = oracle
        #expect(copy.check([(.cancel("a"), .done)], ["a": former]).count == 1)
        #expect(oracle.check([(.cancel("a"), .done)], ["a": cancelled]).isEmpty)
        #expect(oracle.check([(.correct("a", name: "Eva", revision: 2), .done)]).count == 1)
        #expect(oracle.check([(.correct("b", name: "Eva", revision: 1), .refused("not_found"))]).isEmpty)
    }

    @Test("must have the price of the confirmation")
    func otherPrice() throws {
        var oracle = try booked()
        var cancelled = Sample.confirmed(request).cancelled
        cancelled.amounts?.total -= 1
        let phase = Phase([IssuedCommand(.cancel("a"), reply: .done)], outcomes: ["a": Outcomes(cancelled: cancelled)])
        #expect(oracle.check(phase).count == 1)
    }

    @Test("may be published before its request, and then its reply must match the outcome")
    func race() {
        let free = Sample.request("a")
        let endings: [(Reply, Outcome, Bool)] = [
            (.done, Sample.confirmed(free).cancelled, true), (.refused("not_found"), Sample.confirmed(free), true),
            (.done, Sample.confirmed(free), false), (.refused("not_found"), Sample.confirmed(free).cancelled, false),
            (.refused("not_confirmed"), Sample.confirmed(free), false),
        ]
        for (reply, outcome, isCorrect) in endings {
            var oracle = Oracle()
            let commands: [(Command, Reply?)] = [(.cancel("a"), reply), (.request(free), nil)]
            let differences = oracle.check(commands, ["a": outcome], isRace: true)
            #expect(differences.isEmpty == isCorrect, "\(reply) \(outcome.status)")
        }
    }

    @Test("must not overtake its request")
    func overtaking() {
        let free = Sample.request("a")
        var oracle = Oracle()
        let commands: [(Command, Reply?)] = [(.request(free), nil), (.cancel("a"), .refused("not_found"))]
        #expect(oracle.check(commands, ["a": Sample.confirmed(free)]).map(\.kind) == [.misordered, .lost])
    }

    @Test("a different request with a known id becomes a dead letter, unless it has a reply_to")
    func reusedID() throws {
        let other = Sample.request("a", ["passenger_age": .integer(10)])
        var oracle = try booked()
        #expect(oracle.check([(.request(request), nil), (.request(other), .refused("request_id_reused"))]).isEmpty)
        #expect(oracle.deadLetters.isEmpty)
        #expect(oracle.check([(.request(other), nil)]).isEmpty)
        #expect(oracle.deadLetters == [other.body])
    }

    @Test("another invalid value makes a different request, unless the first request had an invalid deadline")
    func invalidValues() {
        func request(_ email: String, expires: Value) -> SentRequest {
            Sample.request("a", ["email": .text(email), "expires_at": expires])
        }
        let soon = Value.text("soon")
        #expect(!request("NOBODY", expires: soon).duplicates(request("nobody", expires: .null)))
        #expect(request("NOBODY", expires: soon).duplicates(request("nobody", expires: soon)))
        #expect(!request("ana@example.com", expires: soon).duplicates(request("nobody", expires: soon)))
    }

    @Test("a duplicate gets the booking as its reply, and a different request with its id gets request_id_reused")
    func duplicates() throws {
        let other = Sample.request("a", ["passenger_age": .integer(10)])
        let confirmed = Sample.confirmed(request)
        let cases: [(SentRequest, Reply, Bool)] = [
            (request, .outcome(confirmed), true), (request, .pending, false),
            (request, .refused("request_id_reused"), false), (other, .outcome(confirmed), false),
            (other, .refused("request_id_reused"), true),
        ]
        for (duplicate, reply, isCorrect) in cases {
            var oracle = try booked()
            #expect(oracle.check([(.request(duplicate), reply)]).isEmpty == isCorrect)
            #expect(oracle.statistics()["bookings_confirmed"] == 1)
        }
    }

    @Test("if two different requests with one id arrive together, one is accepted and the other refused")
    func conflictingRequests() {
        let one = Sample.request("a")
        let two = Sample.request("a", ["passenger_age": .integer(40)])
        let cases: [(Reply, Reply, Bool)] = [
            (.outcome(Sample.confirmed(one)), .refused("request_id_reused"), true),
            (.pending, .refused("request_id_reused"), true),
            (.refused("request_id_reused"), .outcome(Sample.confirmed(two)), false),
        ]
        for (first, second, isCorrect) in cases {
            var oracle = Oracle()
            let commands: [(Command, Reply?)] = [(.request(one), first), (.request(two), second)]
            #expect(oracle.check(commands, ["a": Sample.confirmed(one)]).isEmpty == isCorrect)
        }
        // A request that differs only in its deadline is still a duplicate.
        let three = Sample.request("a", ["expires_at": .text("2098-01-01T00:00:00Z")])
        let replies: [(Reply?, Reply?, Bool)] = [
            (.pending, .refused("request_id_reused"), false), (.refused("request_id_reused"), .pending, false),
            (nil, .refused("request_id_reused"), false), (.pending, nil, true), (.pending, .pending, true),
            (.refused("request_id_reused"), .refused("request_id_reused"), false),
        ]
        for (first, second, isCorrect) in replies {
            var oracle = Oracle()
            let commands: [(Command, Reply?)] = [(.request(one), first), (.request(three), second)]
            #expect(oracle.check(commands, ["a": Sample.confirmed(one)]).isEmpty == isCorrect)
        }
    }
}
