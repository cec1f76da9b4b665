import CarameloModel
import Testing

@Suite("Oracle: departed and cancelled flights")
struct EndedFlightTests {
    private let end = Command.end(flight: "F", moveTo: ["G"])

    /// Books two passengers with one address on F. G has one seat.
    private func booked(secondAge: Int) throws -> (oracle: Oracle, cancellations: [String: Outcome]) {
        let first = Sample.request("a", ["flight_id": .text("F"), "passenger_age": .integer(40)])
        let second = Sample.request("b", ["flight_id": .text("F"), "passenger_age": .integer(secondAge)])
        var other = Sample.flight(1)
        other.flight = "G"
        let outcomes = ["a": Sample.confirmed(first), "b": Sample.confirmed(second, isFirst: false)]
        let oracle = Oracle.after([
            ([(.schedule(Sample.flight(2)), .done), (.schedule(other), .done)], [:]),
            ([(.request(first), nil), (.request(second), nil)], outcomes),
        ])
        var cancellations = outcomes.mapValues(\.cancelled)
        for id in outcomes.keys { cancellations[id]?.reason = "flight_cancelled" }
        return (try #require(oracle), cancellations)
    }

    @Test("a child stays with the adults who have the same e-mail address", arguments: [8, 40])
    func families(age: Int) throws {
        let (oracle, cancellations) = try booked(secondAge: age)
        var copy = oracle
        #expect(copy.check([(end, .done)], cancellations).isEmpty == (age == 8))
        copy = oracle
        #expect(copy.check([(end, .done)], cancellations.filter { $0.key == "b" }).isEmpty == (age == 40))
    }

    @Test("each party moves to the first of several flights that has room", arguments: [8, 40])
    func alternatives(age: Int) throws {
        var (oracle, _) = try booked(secondAge: age)
        var roomy = Sample.flight(2)
        roomy.flight = "H"
        #expect(oracle.check([(.schedule(roomy), .done)]).isEmpty)
        func isCorrect(_ first: String, _ second: String) -> Bool {
            var phase = Phase([IssuedCommand(.end(flight: "F", moveTo: ["G", "H"]), reply: .done)])
            phase.traces["a", default: Trace()].details.flight = first
            phase.traces["b", default: Trace()].details.flight = second
            var copy = oracle
            return copy.check(phase).isEmpty
        }
        #expect(isCorrect("G", "H") == (age == 40))
        #expect(isCorrect("H", "H") == (age == 8))
        #expect(!isCorrect("G", "G"))
    }

    @Test("a departed flight can only be cancelled with force, after which its passengers may comment")
    func departed() throws {
        let (start, cancellations) = try booked(secondAge: 8)
        var oracle = start
        var left = Sample.flight(2)
        left.departs = "2020-01-01T00:00:00Z"
        var unforced = oracle
        #expect(unforced.check([(.schedule(left), .done)]).count == 1)
        #expect(oracle.check([(.schedule(left), .refused("flight_departed"))]).isEmpty)
        left.force = true
        #expect(oracle.check([(.schedule(left), .done)]).isEmpty)
        for command in [end, .move("a", flight: "G")] {
            #expect(oracle.check([(command, .done)]).count == 1)
            #expect(oracle.check([(command, .refused("flight_departed"))]).isEmpty)
        }
        #expect(oracle.seatsTaken(on: "F") == 2)
        #expect(oracle.check([(.end(flight: "F", moveTo: ["G"], force: true), .done)], cancellations).isEmpty)
        #expect(oracle.check([(.comment("a", text: "Mal."), .refused("not_confirmed"))]).count == 1)
        #expect(oracle.check([(.comment("a", text: "Mal."), .done)]).isEmpty)
    }
}
