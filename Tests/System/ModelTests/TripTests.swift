import CarameloChecking
import CarameloContract
import CarameloModel
import Testing

@Suite("Oracle: trips and the ledger")
struct TripTests {
    private let party = ["t.0", "t.1"].map { Sample.request($0, ["flight_id": .text("F")]) }
    private let ids = ["t.0", "t.1"]

    /// Books two passengers on F, and sends a command. G has two seats, and S has one.
    private func trip(_ command: TripCommand, isNamed: Bool = true) -> Trip {
        var trip = Trip("t", at: Fare(base: 25_000_000, tax: 1_250_000, petTax: 4_000_000), isNamed: isNamed)
        let flights = [("F", 2), ("G", 2), ("S", 1)].map { id, seats in
            Command.schedule(FlightChange(id, to: "Cartagena", departs: "2099-01-01T00:00:00Z", seats: seats))
        }
        trip.rounds = [flights, [.group(SentGroup(id: "t", party))], [.trip(command)]].map { commands in
            .init(commands.map { Chain.Link($0, messageID: "m", wantsReply: true) })
        }
        return trip
    }

    private func exchange(onto flight: String) -> TripCommand {
        .exchange(ids.map { Sample.request($0 + "n", ["flight_id": .text(flight), "replaces": .text($0)]) })
    }

    /// Checks a trip whose stored bookings match the given view.
    private func check(_ trip: Trip, stored: TripView) -> (kinds: [Difference.Kind], oracle: Oracle) {
        var phase = Phase()
        phase.trips = [trip]
        for id in trip.requestIDs {
            guard let member = stored.members[id] else {
                phase.outcomes[id] = Outcomes(decided: Sample.rejected(Sample.request(id), "flight_full"))
                continue
            }
            let sale = Sample.confirmed(Sample.request(id), isFirst: id == "t.0")
            phase.outcomes[id] = Outcomes(decided: sale, cancelled: member.status == .cancelled ? sale.cancelled : nil)
            phase.traces[id, default: Trace()].details = member.details
        }
        var oracle = Oracle()
        return (oracle.check(phase).map(\.kind), oracle)
    }

    private var booked: TripView { trip(.release("h")).finalState.view }

    @Test("a command takes effect for all bookings, and query.trip never shows a part of the effect")
    func wholeCommands() {
        for command in [.change(ids, Details(flight: "G")), .cancel(ids), exchange(onto: "F")] {
            var trip = trip(command)
            let whole = trip.finalState.view
            var half = whole
            half.members["t.1"] = booked.members["t.1"]
            #expect(check(trip, stored: whole).kinds == [])
            #expect(check(trip, stored: half).kinds == [.partial])
            for (view, during, after) in [(whole, [], []), (booked, [], [.lost]), (half, [.partial], [.partial])]
                as [(TripView, [Difference.Kind], [Difference.Kind])]
            {
                (trip.rounds[2].during, trip.rounds[2].after) = (view, nil)
                #expect(check(trip, stored: whole).kinds == during)
                (trip.rounds[2].during, trip.rounds[2].after) = (nil, view)
                #expect(check(trip, stored: whole).kinds == after)
            }
        }
    }

    @Test("a booking may appear as confirmed only before a cancellation that was sent while it was pending")
    func rememberedCancellation() {
        var trip = trip(.cancel(["t.1"]))
        #expect(trip.markingPending(in: booked) == booked)

        let cancellation = trip.rounds.removeLast()
        trip.rounds[1].links += cancellation.links
        #expect(trip.markingPending(in: booked).pending == ["t.1"])
        #expect(trip.markingPending(in: trip.finalState.view) == trip.finalState.view)
        trip.rounds[1].during = trip.markingPending(in: booked)
        #expect(check(trip, stored: trip.finalState.view).kinds == [])
        #expect(check(trip, stored: booked).kinds == [.lost])
    }

    @Test("a party that does not fit keeps its seats")
    func fullFlight() {
        var move = trip(.change(ids, Details(flight: "S")))
        move.rounds[2].replies[0] = .refused("flight_full")
        #expect(check(move, stored: booked).kinds == [])
        var split = booked
        split.members["t.0"]?.details.flight = "S"
        #expect(check(move, stored: split).kinds == [.partial])
        move.rounds[2].replies[0] = .done
        #expect(check(move, stored: booked).kinds == [.unexpected])

        let rejected = check(trip(exchange(onto: "S")), stored: booked)
        #expect(rejected.kinds == [] && rejected.oracle.seatsTaken(on: ["F", "S"]) == ["F": 2])
        var seatless = booked
        for id in ids { seatless.members[id]?.status = .cancelled }
        #expect(check(trip(exchange(onto: "S")), stored: seatless).kinds == [.partial])
    }

    @Test(
        "after a move to a dearer flight, an exchange has the old price only with keep_fare", arguments: [true, false])
    func keptFare(isKept: Bool) {
        var dearer = FlightChange("D", to: "Cartagena", departs: "2099-01-01T00:00:00Z", seats: 2)
        dearer.baseFare = 30_000_000
        var trip = trip(.change(ids, Details(flight: "D")), isNamed: false)
        trip.rounds[0].links.append(Chain.Link(.schedule(dearer), messageID: "d", wantsReply: true))
        var request = Sample.request("t.0n", ["replaces": .text("t.0")])
        if isKept { request.keptFare = trip.finalState.paid["t.0"] }
        trip.rounds.append(.init([Chain.Link(.trip(.exchange([request])), messageID: "e", wantsReply: true)]))
        #expect(check(trip, stored: trip.finalState.view).kinds == (isKept ? [] : [.unexpected]))
    }

    @Test("a lost seat is replaced once, and keeps its fare only by the airline's key", arguments: [false, true])
    func lostSeat(isNamed: Bool) {
        var state = trip(.release("h"), isNamed: isNamed).finalState
        state.apply(Chain.Link(.end(flight: "F", moveTo: [])))
        #expect(state.lostSeats == Set(ids))
        func rebook(as id: String, keepsFare: Bool) -> Set<Reply> {
            var request = Sample.request(id, ["flight_id": .text("G"), "replaces": .text("t.0")])
            if keepsFare { request.keptFare = state.paid["t.0"] }
            return state.apply(Chain.Link(.trip(.exchange([request]))))
        }
        #expect(rebook(as: "t.a", keepsFare: true) == [isNamed ? .refused("invalid_request") : .done])
        #expect(rebook(as: "t.b", keepsFare: false) == [isNamed ? .done : .refused("not_confirmed")])
        #expect(state.view.members["t.0"]?.replacedBy == (isNamed ? "t.b" : "t.a"))
    }

    @Test("a replacement keeps the pet unless it states otherwise", arguments: [nil, false] as [Bool?])
    func keptPet(hasPet: Bool?) {
        var trip = trip(.exchange([Sample.request("t.a", ["replaces": .text("t.0"), "has_pet": .flag(true)])]))
        var request = Sample.request("t.b", ["replaces": .text("t.a")])
        request.fields["has_pet"] = hasPet.map(Value.flag)
        trip.rounds.append(.init([Chain.Link(.trip(.exchange([request])), messageID: "e", wantsReply: true)]))
        #expect(trip.finalState.paid["t.b"]?.petTax == (hasPet == nil ? 4_000_000 : 0))
    }

    @Test("a publisher cannot move a pet to a flight with a higher pet tax", arguments: [false, true], [false, true])
    func petTax(isNamed: Bool, hasPet: Bool) {
        var state = trip(.release("h"), isNamed: isNamed).finalState
        var flight = FlightChange("P", to: "Cartagena", departs: "2099-01-01T00:00:00Z", seats: 2)
        flight.petTax = 4_000_001
        state.apply(Chain.Link(.schedule(flight)))
        state.apply(
            Chain.Link(.trip(.exchange([Sample.request("t.a", ["replaces": .text("t.0"), "has_pet": .flag(hasPet)])]))))
        let replies = state.apply(Chain.Link(.trip(.change(["t.a"], Details(flight: "P")))))
        #expect(replies == [isNamed && hasPet ? .refused("price_changed") : .done])
    }

    @Test("only the airline's key may add the promotion to a kept fare", arguments: [false, true])
    func addedPromotion(isNamed: Bool) {
        var state = trip(.release("h"), isNamed: isNamed).finalState
        var request = Sample.request("t.a", ["replaces": .text("t.0"), "has_promotion": .flag(true)])
        request.keptFare = state.paid["t.0"]
        let replies = state.apply(Chain.Link(.trip(.exchange([request]))))
        #expect(replies == [isNamed ? .refused("invalid_request") : .done])
    }

    @Test("trips for an existing installation do not depend on the publishers' terms", arguments: [false, true])
    func unknownTerms(allowsRelease20: Bool) {
        var maker = TripMaker(seed: 1, prefix: "p", destination: "Cartagena")
        maker.allowsRelease20 = allowsRelease20
        let trips = (0..<100).map { _ in maker.next(email: "a@example.com") }.filter(\.isNamed)
        let discounted = trips.flatMap { $0.finalState.sales.joined() }.filter { request in
            request.fields["replaces"] != nil && request.fields["has_promotion"] == .flag(true)
        }
        #expect(discounted.contains { $0.keptFare != nil })
        #expect(discounted.allSatisfy { $0.keptFare != nil } == allowsRelease20)
    }

    @Test("the ledger has each sale and refund once, and equals the report")
    func ledger() throws {
        let trip = trip(.cancel(["t.1"]))
        let oracle = check(trip, stored: trip.finalState.view).oracle
        let price = Price(baseFare: 25_000_000, discount: 0, tax: 1_250_000, petTax: 0)
        let rows = [(LedgerEntry.Kind.sale, "t.0"), (.sale, "t.1"), (.refund, "t.1")].map { kind, id in
            LedgerEntry(
                at: Timestamp(milliseconds: 0), kind: kind, bookingNumber: 1, requestID: id, destination: "Cartagena",
                price: price)
        }
        func sales(_ count: Int) -> Report.Sales {
            Report.Sales(count: count, amount: count * price.total, tax: count * price.tax, petTax: 0)
        }
        func kinds(_ rows: [LedgerEntry], refunds: Int = 1, change: (inout Ledger) -> Void = { _ in })
            -> [Difference.Kind]
        {
            var ledger = Ledger(rows, sold: sales(2), refunded: sales(refunds))
            change(&ledger)
            return ledger.differences(from: oracle, .init()).map(\.kind)
        }
        #expect(kinds(rows) == [])
        #expect(kinds(rows) { $0.refunded.petTax = 1 } == [.unexpected])
        for allowsRelease20 in [false, true] {
            let found = kinds(rows) { ledger in
                ledger.allowsRelease20 = allowsRelease20
                ledger.sold.tax = price.tax
                ledger.refunded = Report.Sales(count: 1, amount: price.total)
            }
            #expect(found.count == (allowsRelease20 ? 1 : 2), "a wrong tax always differs, and a missing tax in 2.1")
        }
        #expect(kinds(rows, refunds: 2) == [.unexpected])
        #expect(kinds(rows.dropLast(), refunds: 0) == [.lost])
        #expect(kinds(rows + rows.suffix(1), refunds: 2) == [.duplicated])
    }

    @Test("random trips reach every reply, and no late duplicate can have an effect")
    func randomTrips() {
        var maker = TripMaker(seed: 1, prefix: "p", destination: "Cartagena")
        var seen: Set<Reply> = []
        for trip in (0..<300).map({ _ in maker.next(email: "a@example.com") }) {
            var state = TripState(of: trip)
            var earlier: [Chain.Link] = []
            for link in trip.rounds.flatMap(\.links) {
                seen.formUnion(state.apply(link))
                if case .trip = link.command { earlier.append(link) }
                var again = state
                for duplicate in earlier { again.apply(duplicate) }
                #expect(again.view == state.view, "\(trip.id)")
            }
        }
        let codes = ["flight_full", "price_changed", "not_confirmed", "invalid_request", "flight_departed"]
        #expect(seen.isSuperset(of: codes.map(Reply.refused) + [.done, .repeated]))
    }
}
