import CarameloContract
import Testing

@testable import CarameloBookingIntake

@Suite("The rules of seats, fares and holds")
struct SeatRuleTests {
    private let cart = HoldKey(publisher: "shop", id: "cart")

    @Test("a party gets its seats at the held, the flight's or the destination's fare, or no seat")
    func sales() {
        // The flight has one free seat at 2,100, and one held seat at 600.
        let table: [(party: [(flight: String?, hold: String?, total: Int?)], expected: [String], taken: Int)] = [
            ([(nil, nil, 1_100)], ["1100"], 0),
            ([("A", nil, nil)], ["2100"], 1),
            ([("A", "unknown", 2_100)], ["2100"], 1),
            ([("A", "unknown", nil)], ["invalid_request"], 0),
            ([("A", "cart", 600), ("A", "cart", 2_100)], ["600", "2100"], 2),
            ([("A", "cart", 600), ("A", "cart", nil)], ["group", "price_changed"], 0),
            ([("A", nil, nil), ("A", nil, nil)], ["group", "flight_full"], 0),
            ([("A", "cart", nil), ("A", nil, 600)], ["group", "price_changed"], 0),
        ]
        let key = HeldSeats.Key(hold: cart, flight: StoredKey("A"))
        for (party, expected, taken) in table {
            var sale = Sale(
                seats: SeatInventory(of: [.sample("A", free: 2) { ($0.held, $0.stored.baseFare) = (1, 2_000) }]))
            sale.holds[key] = HeldSeats(fare: FareAmounts(baseFare: 500, tax: 100, petTax: 0), departsAt: nil, seats: 1)
            let requests = party.enumerated().map { number, member in
                let booking = Booking.sample(number, on: member.flight) {
                    ($0.status, $0.promisedTotal, $0.passengerAge) = (.pending, member.total, 30 + number)
                }
                return Sale.Request(booking: booking, holdID: member.hold)
            }
            sale.decide(requests)
            let results = party.indices.map {
                sale.rejections[$0]?.reason?.rawValue ?? "\(sale.prices[$0]?.price.total ?? 1_100)"
            }
            #expect(results == expected)
            #expect(sale.seats["A"]?.taken == 7 + taken)
            #expect(sale.holds[key]?.remaining == (expected.contains("600") ? 0 : 1))
        }
    }

    @Test("holds take all of their seats or none, in order and within the limits")
    func holds() {
        var batch = HoldBatch(
            settings: SaleSettings(maxHeldSeats: 5),
            flights: SeatInventory(of: [.sample("A", free: 9), .sample("B", free: 2)]).flights, now: noon)
        let table: [(id: String, seats: KeyValuePairs<String, Int>, expected: String, heldOnA: Int)] = [
            ("1", ["A": 1, "B": 3], "flight_full", 0), ("2", ["A": 2, "B": 2], "ok", 2),
            ("2", ["B": 2, "A": 2], "ok", 2),
            ("2", ["A": 1], "request_id_reused", 2), ("3", ["B": 1], "flight_full", 2),
            ("4", ["A": 2], "too_many_holds", 2), ("5", ["A": 1], "ok", 3),
        ]
        for (id, seats, expected, held) in table {
            let hold = SeatHold(holdID: id, flights: seats.map { .init(flightID: $0, seats: $1) })
            let reply = batch.decide(hold, as: HoldKey(publisher: "shop", id: id))
            let result = decisionCode { if case .failed(let refusal) = reply { throw refusal } }
            #expect(result == expected)
            #expect(batch.flights[StoredKey("A")]?.held == held)
        }
    }

    @Test("the passengers of a cancelled flight move in order, and a group moves together")
    func rebooking() {
        let passengers = (1...4).map { number in
            Booking.sample(number) { $0.groupID = [2, 3].contains(number) ? "g" : nil }
        }
        let table: [(SeatedFlight, expected: String, moved: [Int])] = [
            (.sample("B", free: 0), "ok", []), (.sample("B", free: 2), "ok", [1, 4]),
            (.sample("B", free: 3), "ok", [1, 2, 3]), (.sample("B", free: 3) { $0.held = 2 }, "ok", [1]),
            (.sample("B") { $0.isSaleClosed = true }, "ok", [1, 2, 3, 4]),
            (.sample("B") { $0.stored.origin = "Leticia" }, "wrong_origin", []), (.sample("C"), "unknown_flight", []),
        ]
        for (target, expected, numbers) in table {
            var moved: [Int] = []
            let result = decisionCode {
                let command = FlightCancel(flightID: "A", moveTo: "B")
                let seats = SeatInventory(of: [target])
                let rebooking = try Rebooking(command, of: .sample("A"), passengers: passengers, seats: seats)
                moved = rebooking.moves.flatMap(\.bookings).map(\.number)
            }
            #expect(result == expected && moved == numbers)
        }
    }
}
