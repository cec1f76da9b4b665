import CarameloContract
import Testing

@Suite("flight.cancel") struct FlightCancelTests {
    private typealias Traveller = FlightCancel.Traveller

    private func adult(_ email: String?, group: String? = nil) -> Traveller {
        Traveller(group: group, email: email, age: 12)
    }

    private func child(_ email: String?, group: String? = nil) -> Traveller {
        Traveller(group: group, email: email, age: 11)
    }

    /// Returns the indices of the travellers who move to a flight with `free` seats.
    private func moving(_ free: Int, _ travellers: [Traveller]) -> [Int] {
        let (shares, staying) = FlightCancel.share([free], among: Array(travellers.indices)) { travellers[$0] }
        let moving = shares[0]
        let moved = Set(moving)
        #expect(staying == travellers.indices.filter { !moved.contains($0) })
        return moving
    }

    @Test(
        "is a preview if either preview or dry_run is true",
        arguments: [
            (#""dry_run": true"#, true), (#""dry_run": true, "preview": false"#, true),
            (#""preview": true, "dry_run": false"#, true), (#""dry_run": false"#, false), (#""force": true"#, false),
        ])
    func preview(fields: String, isPreview: Bool) throws {
        let command = try FlightCancel.read(body(#"{"flight_id": "F1", \#(fields)}"#))
        #expect((command.preview == true) == isPreview)
        // Releases that know only `preview` must understand it when it is forwarded.
        #expect(json(command).contains(#""preview":true"#) == isPreview)
    }

    @Test("is refused if a flag is unreadable", arguments: ["preview", "dry_run", "force"])
    func unreadable(flag: String) {
        let text = #"{"flight_id": "F1", "\#(flag)": "yes"}"#
        #expect(problems { () throws(CommandError) in try FlightCancel.read(body(text)) } == [flag])
    }

    @Test("encodes force only if it is set")
    func force() throws {
        #expect(json(FlightCancel(flightID: "F1")) == #"{"flight_id":"F1"}"#)
        #expect(try FlightCancel.read(JSON.encode(FlightCancel(flightID: "F1", force: true))).force == true)
    }

    @Test("moves a child only with the bookings under its address, in any letter case")
    func families() {
        let travellers = [child("Ana@example.com"), adult("luis@example.com"), adult("ana@EXAMPLE.com")]
        #expect((0...3).map { moving($0, travellers) } == [[], [1], [0, 2], [0, 1, 2]])
    }

    @Test("treats more than nine bookings under one address as an agency, not a family")
    func agency() {
        let travellers = [child("agency@x")] + (1...9).map { _ in adult("agency@x") }
        #expect(moving(8, travellers.dropLast()).isEmpty)
        #expect(moving(8, travellers) == Array(0..<8))
    }

    @Test("forms no family from adults alone, or from bookings without an address")
    func unrelatedTravellers() {
        #expect(moving(1, [adult("agency@example.com"), adult("agency@example.com")]) == [0])
        #expect(moving(1, [Traveller(group: nil, email: "a@b", age: nil), adult("a@b")]) == [0])
        #expect(moving(3, [child(""), child(nil), adult("a@b"), adult(""), adult(nil)]) == [0, 1, 2])
    }

    @Test("keeps groups together, and joins them through families")
    func chains() {
        let travellers = [
            adult("a@x", group: "g1"), adult("c@x", group: "g2"), adult("alone@x"), adult("b@x", group: "g1"),
            child("b@x", group: "g2"),
        ]
        #expect([3, 4, 5].map { moving($0, travellers) } == [[2], [0, 1, 3, 4], [0, 1, 2, 3, 4]])
    }

    @Test("follows a chain through a whole flight")
    func longChain() {
        let travellers = (0..<50_000).map { child("\($0 / 2)@x", group: "g\(($0 + 1) / 2)") }
        #expect(moving(49_999, travellers).isEmpty)
        #expect(moving(50_000, travellers).count == 50_000)
    }
}
