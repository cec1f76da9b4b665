import Testing

@testable import CarameloBookingIntake
@testable import CarameloContract

@Suite("The rules of changes and cancellations")
struct BookingRuleTests {
    private let move = BookingChange(requestID: "1", flightID: "B")

    @Test("who may change the name, address or flight of a booking, or cancel it")
    func permissions() {
        let flown = Booking.sample { $0.schedule = Schedule(departsAt: noon, arrivesAt: nil, origin: nil) }
        let table: [(Booking, publisher: String?, String)] = [
            (.sample(), "shop", "ok ok ok ok"),
            (.sample(), "other", "not_found not_found not_found not_found"),
            (.sample(2), nil, "unknown unknown unknown unknown"),
            (flown, "shop", "flight_departed ok flight_departed flight_departed"),
            (flown, nil, "ok ok flight_departed flight_departed"),
            (.sample { $0.status = .pending }, "shop", "pending pending pending ok"),
            (.sample { $0.status = .cancelled }, nil, "not_confirmed not_confirmed not_confirmed ok"),
            (.sample { $0.cancelRequested = true }, nil, "not_confirmed not_confirmed not_confirmed ok"),
            (.sample { $0.status = .rejected }, nil, "not_confirmed not_confirmed not_confirmed not_confirmed"),
            (.sample { $0.isErased = true }, "shop", "erased erased ok ok"),
            (.sample(on: nil) { $0.isRecord = true }, nil, "ok ok not_confirmed ok"),
        ]
        let changes = [
            BookingChange(requestID: "1", passengerName: "Eva"),
            BookingChange(requestID: "1", email: "eva@example.com"), move, nil,
        ]
        for (booking, publisher, expected) in table {
            let codes = changes.map { change in
                decisionCode {
                    var state = Reservations([booking])
                    let found = try state.find([.booking("1")], for: publisher)
                    guard let change else { return try state.cancel(found, by: publisher) }
                    _ = try state.change(found[0], as: change, after: EarlierEdits(), by: publisher)
                }
            }
            #expect(codes.joined(separator: " ") == expected)
        }
    }

    @Test("a shop can't avoid any of a flight's own amounts by moving a passenger", arguments: FlightAmount.all)
    func moveToHigherAmount(amount: FlightAmount) {
        let booking = Booking.sample { $0.hasPet = true }
        for (own, expected) in [(0, "ok"), (2_000, "price_changed")] {
            var state = Reservations(
                [booking], [.sample("A"), .sample("B") { $0.stored[keyPath: amount.inFlight] = own }])
            let result = decisionCode { _ = try state.change(booking, as: move, after: EarlierEdits(), by: "shop") }
            #expect(result == expected)
        }
    }

    @Test("to which flights a shop and the airline may move a passenger")
    func moves() {
        let table: [(SeatedFlight, shop: String, airline: String)] = [
            (.sample("B", free: 1), "ok", "ok"),
            (.sample("C"), "unknown_flight", "unknown_flight"),
            (.sample("B", free: 0), "flight_full", "flight_full"),
            (.sample("B", free: 1) { $0.held = 1 }, "flight_full", "flight_full"),
            (.sample("B") { $0.stored.origin = "Leticia" }, "wrong_origin", "wrong_origin"),
            (.sample("B") { $0.hasDeparted = true }, "flight_departed", "flight_departed"),
            (.sample("B") { $0.isSaleClosed = true }, "sale_closed", "ok"),
            (.sample("B") { $0.stored.baseFare = 1_001 }, "price_changed", "ok"),
            (.sample("B") { $0.stored.baseFare = 1_000 }, "ok", "ok"),
        ]
        for (target, shop, airline) in table {
            for (publisher, expected) in [("shop", shop), (nil, airline)] {
                var state = Reservations([.sample()], [.sample("A"), target])
                let result = decisionCode {
                    _ = try state.change(.sample(), as: move, after: EarlierEdits(), by: publisher)
                }
                #expect(result == expected)
                #expect(state.seats.taken == (expected == "ok" ? [StoredKey("A"): -1, StoredKey("B"): 1] : [:]))
            }
        }
    }

    @Test("a change sets only the fields that no later command has set")
    func revisions() throws {
        let table: [(revision: Int?, superseded: Set<String>, set: [String]?)] = [
            (nil, [], ["passenger_name", "email"]), (6, [], ["passenger_name", "email"]), (5, [], ["email"]),
            (6, ["email"], ["passenger_name"]), (4, ["email"], nil),
        ]
        for (revision, superseded, expected) in table {
            var state = Reservations([.sample()])
            let command = BookingChange(
                requestID: "1", passengerName: "Eva", email: "e@example.com", revision: revision)
            let earlier = EarlierEdits(superseded: superseded, revisions: Revisions(values: ["passenger_name": 5]))
            let change = try state.change(.sample(), as: command, after: earlier, by: nil)
            #expect(change?.values.fields.map(\.name) == expected)
        }
    }

    @Test("every field of booking.change is a passenger field, whose paths lead to that field")
    func declarations() throws {
        let own = Set(BookingChange.fields.map(\.name))
            .subtracting(["request_id", "revision", "passenger_age", "destination", "has_pet", "has_promotion"])
        #expect(own == Set(PassengerField.all.map(\.name)))
        for field in PassengerField.all {
            var change = BookingChange(requestID: "1")
            change[keyPath: field.inChange] = "x"
            var outcome = BookingOutcome(status: .confirmed, requestID: "1", bookingNumber: 1, occurredAt: noon)
            outcome.set([field], from: PassengerDetails(change))
            for json in [JSON.encode(change), JSON.encode(PassengerDetails(change)), JSON.encode(outcome)] {
                #expect(try JSON.object(json)[field.name]?.string == "x")
            }
        }
    }
}
