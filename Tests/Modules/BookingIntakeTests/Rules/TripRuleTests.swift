import Testing

@testable import CarameloBookingIntake
@testable import CarameloContract

@Suite("The rules of trips and exchanges")
struct TripRuleTests {
    private static let replaced = Booking.sample {
        $0.status = .cancelled
        $0.replacedBy = "2"
    }

    private func exchange(keepsFare: Bool = false, _ edit: (inout BookingRequest) -> Void = { _ in }) -> TripExchange {
        var request = BookingRequest(
            requestID: "new", passengerName: "Ana", passengerAge: 30, email: "a@example.com", destination: "Cali")
        edit(&request)
        return TripExchange(requests: [.init(of: "1", with: request)], keepsFare: keepsFare)
    }

    @Test("which bookings can be exchanged, cancelled by name, and cancelled with their group")
    func states() {
        let table: [(Booking, String)] = [
            (.sample(), "ok ok ok"),
            (Self.replaced, "not_confirmed not_confirmed ok"),
            (.sample { $0.status = .cancelled }, "not_confirmed ok ok"),
            (.sample { $0.status = .pending }, "pending ok ok"),
            (.sample { $0.status = .rejected }, "not_confirmed not_confirmed not_confirmed"),
            (.sample { $0.isErased = true }, "erased ok ok"),
            (
                .sample { $0.schedule = Schedule(departsAt: noon, arrivesAt: nil, origin: nil) },
                "flight_departed flight_departed flight_departed"
            ),
        ]
        for (booking, expected) in table {
            var state = Reservations([booking])
            let codes = [
                decisionCode { _ = try state.exchange(exchange(), by: nil) },
                decisionCode { try state.cancel([booking], by: nil) },
                decisionCode { try state.cancel(group: [booking], by: nil) },
            ]
            #expect(codes.joined(separator: " ") == expected)
        }
    }

    @Test(
        "a replaced booking refuses everything but a resend, and names its successor",
        arguments: BookingState.Action.allCases)
    func successor(action: BookingState.Action) {
        var successor: String?
        do throws(DecisionError) { try Reservations([]).requireAllowed([action], on: Self.replaced, by: "shop") } catch
        {
            if case .refused(let reply) = error { successor = reply.replacedBy }
        }
        #expect(successor == (action == .resend ? nil : "2"))
    }

    @Test("a request takes a missing flight, phone number, language and pet from the replaced booking")
    func continuation() throws {
        let old = Booking.sample {
            ($0.details.phone, $0.details.language, $0.hasPet) = ("+57 1", "en", true)
        }
        let table = [
            (exchange(), ["A", "+57 1", "en"]),
            (exchange { ($0.flightID, $0.phone, $0.language) = ("B", "+57 2", "es") }, ["B", "+57 2", "es"]),
        ]
        for (sent, expected) in table {
            let request = try Reservations([old]).exchange(sent, by: "shop")[0].request
            let new = try #require(request.valid)
            #expect([new.flightID, new.phone, new.language] == expected && new.hasPet)
            #expect(request.contentHash == sent.requests[0].request.contentHash)
        }
    }

    @Test("keep_fare requires the same seat")
    func sameSeat() {
        let table = [
            (exchange(keepsFare: true), "ok"), (exchange(keepsFare: true) { $0.flightID = "A" }, "ok"),
            (exchange(keepsFare: true) { $0.flightID = "B" }, "invalid_request"),
            (exchange(keepsFare: true) { $0.destination = "Pasto" }, "invalid_request"),
            (exchange(keepsFare: true) { $0.holdID = "cart" }, "invalid_request"),
        ]
        for (sent, expected) in table {
            #expect(decisionCode { _ = try Reservations([.sample()]).exchange(sent, by: nil) } == expected)
        }
    }

    @Test("keep_fare adds only the pet fee, on a full flight and after the end of the sale")
    func prices() {
        let old = Booking.sample { $0.fare = FareAmounts(baseFare: 400, tax: 40, petTax: 0) }
        let new = Booking.sample(2) { ($0.status, $0.hasPet) = (.pending, true) }
        let table: [(keepsFare: Bool, isClosed: Bool, total: Int?)] = [
            (true, false, 490), (true, true, 490), (false, false, 2_150), (false, true, nil),
        ]
        for (keepsFare, isClosed, total) in table {
            let flight = SeatedFlight.sample("A", free: 0) { ($0.stored.baseFare, $0.isSaleClosed) = (2_000, isClosed) }
            var sale = Sale(seats: SeatInventory(of: [flight]))
            _ = sale.decide([Sale.Request(booking: new)], replacing: [old], keepingFares: keepsFare)
            #expect(sale.prices[2]?.price.total == total && sale.seats["A"]?.free == 0)
        }
    }

    @Test("a field whose revision is outdated for one booking is ignored for all")
    func revisions() throws {
        let bookings = [
            (Booking.sample(1), EarlierEdits()),
            (.sample(2), EarlierEdits(revisions: Revisions(values: ["flight_id": 2]))),
        ]
        for (revision, fields) in [(1, ["email"]), (3, ["email", "flight_id"])] {
            var state = Reservations(bookings.map(\.0))
            let command = BookingChange(requestID: "", email: "e@example.com", flightID: "B", revision: revision)
            let changes = try state.change(bookings, as: command, by: nil, move: .rebook)
            #expect(changes.map { $0.values.fields.map(\.name) } == [fields, fields])
        }
    }

    @Test("a command must name bookings of one trip, and a new name bookings of one passenger")
    func parties() {
        let table: [([Booking], String)] = [
            ([.sample(1), .sample(2)], "invalid_request ok"), ([.sample(1), .sample(2) { $0.tripStart = 1 }], "ok ok"),
            (
                [
                    .sample(1) { $0.groupID = "g" },
                    .sample(2) { ($0.groupID, $0.details.passengerName) = ("g", "Eva") },
                ], "ok invalid_request"
            ),
        ]
        for (bookings, expected) in table {
            let codes = [
                decisionCode { try bookings.requireOneTrip(namedIn: "ids") },
                decisionCode { try bookings.requireOneName() },
            ]
            #expect(codes.joined(separator: " ") == expected)
        }
    }

    @Test("a moved leg must end before the same passenger's next leg")
    func order() {
        func leg(_ id: String, hour: Int) -> TripLeg {
            TripLeg(
                flightID: id, departsAt: noon.advanced(bySeconds: 3_600 * hour),
                arrivesAt: noon.advanced(bySeconds: 3_600 * hour + 7_200))
        }
        let back = leg("back", hour: 10)
        for (passenger, hour, isBroken) in [("Ana", 7, false), ("ANA", 9, true), ("Ana", 30, true), ("Eva", 30, false)]
        {
            let seats: [TripLeg.Seat] = [
                (passenger, leg("new", hour: hour), noon, true), ("Ana", back, back.departsAt, false),
            ]
            #expect(TripLeg.outOfOrder(seats).isEmpty != isBroken)
        }
    }
}
