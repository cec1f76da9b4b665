import CarameloModel
import Testing

@Suite("Oracle: seats, fares and revisions")
struct SeatTests {
    private func oracle(seats: Int) -> Oracle {
        var oracle = Oracle()
        _ = oracle.check([(.schedule(Sample.flight(seats, revision: 1)), .done)])
        return oracle
    }

    /// Creates simultaneous requests for a flight. The first `confirmed` requests are confirmed, and the rest are
    /// rejected as `flight_full`.
    private func rush(_ wanting: Int, confirmed: Int) -> (commands: [(Command, Reply?)], outcomes: [String: Outcome]) {
        let requests = (0..<wanting).map { index in
            Sample.request("r\(index)", ["flight_id": .text("F"), "email": .text("p\(index)@example.com")])
        }
        let outcomes = requests.enumerated().map { index, request in
            (request.id, index < confirmed ? Sample.confirmed(request) : Sample.rejected(request, "flight_full"))
        }
        return (requests.map { (.request($0), nil) }, Dictionary(uniqueKeysWithValues: outcomes))
    }

    @Test(
        "as many bookings are confirmed as there are seats", arguments: [(0, false), (2, false), (3, true), (4, false)])
    func scarce(confirmed: Int, isCorrect: Bool) {
        var oracle = oracle(seats: 3)
        let (commands, outcomes) = rush(5, confirmed: confirmed)
        #expect(oracle.check(commands, outcomes).isEmpty == isCorrect)
    }

    @Test("a flight rejects requests only when all seats are taken")
    func roomy() {
        var oracle = oracle(seats: 5)
        let (commands, outcomes) = rush(5, confirmed: 5)
        #expect(oracle.check(commands, outcomes).isEmpty)
        #expect(oracle.seatsTaken(on: "F") == 5)
        let late = Sample.request("late", ["flight_id": .text("F")])
        var copy = oracle
        #expect(!copy.check([(.request(late), nil)], ["late": Sample.confirmed(late)]).isEmpty)
        #expect(oracle.check([(.request(late), nil)], ["late": Sample.rejected(late, "flight_full")]).isEmpty)
    }

    @Test(
        "passengers of a cancelled flight lose their booking only when the other flight is full",
        arguments: [(0, false), (1, false), (2, true), (3, false)])
    func ended(moved: Int, isCorrect: Bool) {
        var oracle = oracle(seats: 3)
        let (commands, outcomes) = rush(3, confirmed: 3)
        #expect(oracle.check(commands, outcomes).isEmpty)
        var other = Sample.flight(2, revision: 1)
        other.flight = "G"
        #expect(oracle.check([(.schedule(other), .done)]).isEmpty)
        let cancelled = outcomes.sorted { $0.key < $1.key }.dropFirst(moved).map { id, outcome in
            var cancelled = outcome.cancelled
            cancelled.reason = "flight_cancelled"
            return (id, cancelled)
        }
        let end = Command.end(flight: "F", moveTo: ["G"])
        #expect(oracle.check([(end, .done)], Dictionary(uniqueKeysWithValues: cancelled)).isEmpty == isCorrect)
        #expect(oracle.seatsTaken(on: "F") == 0 && oracle.seatsTaken(on: "G") == moved)
    }

    @Test("a cancelled seat can be booked once more")
    func givenBack() {
        for (confirmed, isCorrect) in [(0, true), (1, true), (2, false)] {
            var oracle = oracle(seats: 1)
            let held = Sample.request("held", ["flight_id": .text("F")])
            _ = oracle.check([(.request(held), nil)], ["held": Sample.confirmed(held)])
            var (commands, outcomes) = rush(2, confirmed: confirmed)
            commands.append((.cancel("held"), .done))
            outcomes["held"] = Sample.confirmed(held).cancelled
            #expect(oracle.check(commands, outcomes).isEmpty == isCorrect)
        }
    }

    @Test("seats change in the order of revisions, and never drop below the taken seats")
    func changes() {
        var oracle = oracle(seats: 3)
        let (commands, outcomes) = rush(2, confirmed: 2)
        _ = oracle.check(commands, outcomes)
        let cases: [(FlightChange, Reply)] = [
            (Sample.flight(9, revision: 0), .superseded), (Sample.flight(3, revision: 1), .superseded),
            (Sample.flight(9, revision: 1), .refused("invalid_request")),
            (Sample.flight(1, revision: 2), .refused("seats_below_taken")), (Sample.flight(2, revision: 2), .done),
            (Sample.flight(7), .done), (Sample.flight(-1), .refused("invalid_request")),
        ]
        for (change, reply) in cases {
            for wrong in [Reply.done, .superseded, .refused("seats_below_taken")] where wrong != reply {
                var copy = oracle
                #expect(!copy.check([(.schedule(change), wrong)]).isEmpty, "\(change) \(wrong)")
            }
            #expect(oracle.check([(.schedule(change), reply)]).isEmpty, "\(change) \(reply)")
        }
        #expect(oracle.flights["F"]?.seats == 7)
        let nowhere = FlightChange("G", to: "Nowhere", departs: "2099-01-01T00:00:00Z", seats: 1)
        #expect(oracle.check([(.schedule(nowhere), .refused("unknown_destination"))]).isEmpty)
        #expect(oracle.check([(.schedule(nowhere), .done)]).count == 1)
    }

    @Test("only a flight without passengers can change its destination")
    func elsewhere() {
        var oracle = oracle(seats: 3)
        let moved = FlightChange("F", to: "Cali", departs: "2099-01-01T00:00:00Z", seats: 3, revision: 2)
        var empty = oracle
        #expect(empty.check([(.schedule(moved), .refused("seats_taken"))]).count == 1)
        #expect(!oracle.check([(.schedule(Sample.flight(3, revision: 2)), .refused("seats_taken"))]).isEmpty)
        let (commands, outcomes) = rush(2, confirmed: 2)
        // Either the bookings or the change may come first, but not both can take effect.
        for reply in [Reply.done, .refused("seats_taken")] {
            var copy = oracle
            let differences = copy.check(commands + [(.schedule(moved), reply)], outcomes)
            #expect(differences.isEmpty == (reply != .done))
        }
        _ = oracle.check(commands, outcomes)
        var copy = oracle
        #expect(!copy.check([(.schedule(moved), .done)]).isEmpty)
        #expect(oracle.check([(.schedule(moved), .refused("seats_taken"))]).isEmpty)
        #expect(oracle.flights["F"]?.destination == "Cartagena")
        for id in outcomes.keys {
            _ = oracle.check([(.cancel(id), .done)], [id: outcomes[id]?.cancelled].compactMapValues(\.self))
        }
        #expect(oracle.check([(.schedule(moved), .done)]).isEmpty)
        #expect(oracle.flights["F"]?.destination == "Cali")
    }

    @Test("if seats are added during a rush, any number between the old and the new is accepted")
    func growing() {
        for (confirmed, isCorrect) in [(1, false), (2, true), (3, true), (4, true), (5, false)] {
            var oracle = oracle(seats: 2)
            var (commands, outcomes) = rush(6, confirmed: confirmed)
            commands.append((.schedule(Sample.flight(4, revision: 2)), .done))
            #expect(oracle.check(commands, outcomes).isEmpty == isCorrect)
        }
    }

    @Test("a booking has the fare in force, or either one while it changes")
    func fares() {
        let request = Sample.request("a")
        let change = DestinationChange("Cartagena", Fare(base: 10, tax: 2, petTax: 3), revision: 5)
        var dear = Sample.confirmed(request)
        var cheap = dear
        cheap.amounts = Amounts(base: 10, discount: 0, tax: 2, petTax: 0, total: 12)
        cheap.points = 500
        for outcome in [dear, cheap] {
            var oracle = Oracle()
            #expect(oracle.check([(.request(request), nil), (.set(change), .done)], ["a": outcome]).isEmpty)
        }
        var oracle = Oracle()
        #expect(oracle.check([(.set(change), .done)]).isEmpty)
        #expect(oracle.check([(.set(change), .done)]).count == 1)
        #expect(oracle.check([(.set(change), .superseded)]).isEmpty)
        dear.isFirst = true
        #expect(oracle.check([(.request(request), nil)], ["a": dear]).count == 1)
        let negative = DestinationChange("Cartagena", Fare(base: -1, tax: 2, petTax: 3))
        #expect(oracle.check([(.set(negative), nil)]).isEmpty)
        #expect(oracle.deadLetters == [negative.body])
    }
}
