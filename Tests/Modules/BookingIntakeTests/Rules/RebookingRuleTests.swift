import CarameloContract
import Testing

@testable import CarameloBookingIntake

@Suite("The choice of flights for the passengers of a cancelled flight")
struct RebookingRuleTests {
    private func passenger(_ email: String?, age: Int?, group: String? = nil) -> Booking {
        .sample { ($0.details.email, $0.passengerAge, $0.groupID) = (email, age, group) }
    }

    private func adult(_ email: String?, group: String? = nil) -> Booking { passenger(email, age: 12, group: group) }

    private func child(_ email: String?, group: String? = nil) -> Booking { passenger(email, age: 11, group: group) }

    private func flight(_ id: String, hour: Int = 1, free: Int = 5) -> SeatedFlight {
        let departure = noon.advanced(bySeconds: 3_600 * hour)
        let stored = Flight(flightID: id, destination: "Cali", departsAt: departure, seats: free, seatsTaken: 0)
        return SeatedFlight(stored: stored, destinationFare: caliFare)
    }

    /// Cancels the flight A, whose passengers are numbered from 0.
    /// - Returns: the numbers of the passengers who move to each flight.
    private func moves(
        _ passengers: [Booking], to targets: [SeatedFlight], _ surroundings: Rebooking.Surroundings = .init()
    ) -> [[Int]] {
        var passengers = passengers
        for index in passengers.indices { passengers[index].number = index }
        var command = FlightCancel(flightID: "A")
        command.alternatives = targets.map(\.stored.flightID)
        let rebooking = try? Rebooking(
            command, of: flight("A"), passengers: passengers, seats: SeatInventory(of: targets),
            surroundings: surroundings)
        let moved = rebooking?.moves.map { $0.bookings.map(\.number) } ?? []
        #expect(rebooking?.stranded.count == passengers.count - moved.joined().count)
        return moved
    }

    private func moving(_ free: Int, _ passengers: [Booking]) -> [Int] {
        Array(moves(passengers, to: [flight("B", free: free)]).joined())
    }

    @Test("keeps an order that has its own adult apart from the other orders under its address")
    func separateOrders() {
        let orders = [adult("agency@x", group: "g1"), adult("agency@x", group: "g2"), child("agency@x", group: "g2")]
        #expect((1...3).map { moving($0, orders) } == [[0], [0], [0, 1, 2]])
        #expect(moving(2, Array(orders.reversed())) == [0, 1])
        #expect(moving(3, orders + [child("agency@x", group: "g3")]).isEmpty)
    }

    @Test("prefers a flight that keeps the trip in order, but takes any seat rather than none")
    func tripOrder() {
        func leg(_ flight: String, hour: Int) -> Booking {
            .sample(hour, on: flight) {
                $0.groupID = "g"
                $0.schedule = Schedule(departsAt: noon.advanced(bySeconds: 3_600 * hour), arrivesAt: nil, origin: nil)
            }
        }
        let trip = [leg("A", hour: 1), leg("back", hour: 10)]
        let surroundings = Rebooking.Surroundings(groups: ["g": trip])
        for (free, expected) in [(1, [[1], [0]]), (0, [[0, 1], []])] {
            let targets = [flight("late", hour: 20), flight("early", hour: 5, free: free)]
            #expect(moves([trip[0], adult("b@x")], to: targets, surroundings) == expected)
        }
    }

    @Test("gives nobody a second seat on a flight")
    func secondSeat() {
        let ana = adult("ana@x", group: "g")
        let table: [(edit: (inout Booking) -> Void, isSamePerson: Bool)] = [
            ({ _ in }, true), ({ ($0.groupID, $0.details.passengerName) = (nil, "ANÁ") }, true),
            ({ $0.details.email = "other@x" }, true), ({ ($0.groupID, $0.details.email) = (nil, "other@x") }, false),
            ({ $0.passengerAge = 40 }, false), ({ $0.details.passengerName = "Eva" }, false),
        ]
        for (edit, isSamePerson) in table {
            var seated = ana
            seated.details.flightID = "B"
            edit(&seated)
            let moved = moves([ana], to: [flight("B"), flight("C")], .init(seated: [seated]))
            #expect(moved == (isSamePerson ? [[], [0]] : [[0], []]))
        }
    }

    @Test("counts one seat for one of several namesakes", arguments: [nil, "g"], [1, 2])
    func namesakes(group: String?, seats: Int) {
        let unnamed = Array(repeating: adult("agency@x", group: group), count: 5)
        var seated = Array(unnamed.prefix(seats))
        for index in seated.indices { (seated[index].number, seated[index].details.flightID) = (100 + index, "B") }
        #expect(moves(unnamed, to: [flight("B")], .init(seated: seated)) == [Array(seats..<5)])
    }

    @Test("lets a party join a member who is on another flight, unless all fit on a further one")
    func joiningAMember() {
        let party = [adult("ana@x", group: "g"), child("ana@x", group: "g")]
        var seated = party[0]
        seated.details.flightID = "B"
        #expect(moves(party, to: [flight("B", free: 1)], .init(seated: [seated])) == [[1]])
        #expect(moves(party, to: [flight("B"), flight("C")], .init(seated: [seated])) == [[], [0, 1]])
    }

    @Test("moves a child only with the bookings under its address, in any letter case")
    func families() {
        let travellers = [child("Ana@example.com"), adult("luis@example.com"), adult("ana@EXAMPLE.com")]
        #expect((0...3).map { moving($0, travellers) } == [[], [1], [0, 2], [0, 1, 2]])
    }

    @Test("treats more than nine bookings under one address as an agency, not a family")
    func agency() {
        let travellers = [child("agency@x")] + (1...9).map { _ in adult("agency@x") }
        #expect(moving(8, Array(travellers.dropLast())).isEmpty)
        #expect(moving(8, travellers) == Array(0..<8))
    }

    @Test("forms no family from adults alone, or from bookings without an address")
    func unrelatedTravellers() {
        #expect(moving(1, [adult("agency@example.com"), adult("agency@example.com")]) == [0])
        #expect(moving(1, [passenger("a@b", age: nil), adult("a@b")]) == [0])
        #expect(moving(3, [child(nil), child(nil), adult("a@b"), adult(nil)]) == [0, 1, 2])
    }

    @Test("keeps groups together, and joins them through families")
    func chains() {
        let travellers = [
            adult("a@x", group: "g1"), child("c@x", group: "g2"), adult("alone@x"), adult("b@x", group: "g1"),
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
