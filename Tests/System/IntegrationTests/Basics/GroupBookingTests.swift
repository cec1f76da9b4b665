import CarameloAMQP
import CarameloClient
import CarameloContract
import CarameloSupport
import Foundation
import Testing

@Suite("Groups", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct GroupBookingTests {
    func group(_ id: String, _ requests: [SampleRequest]) -> String {
        let members = requests.map { String(decoding: $0.body, as: UTF8.self) }.joined(separator: ", ")
        return #"{"group_id": "\#(id)", "requests": [\#(members)]}"#
    }

    func family(_ count: Int, flight: String? = nil) -> [SampleRequest] {
        (0..<count).map { _ in
            var request = SampleRequest()
            if let flight { request.more = #", "flight_id": "\#(flight)""# }
            return request
        }
    }

    func schedule(_ flight: String, seats: Int, _ system: TestSystem) async throws {
        let reply = try await system.ask(
            "flight.schedule",
            """
            {"flight_id": "\(flight)", "destination": "San Andrés", "departs_at": "2100-01-01T00:00:00Z", \
            "seats": \(seats)}
            """)
        #expect(reply == .done)
    }

    private func book(_ group: String, _ system: TestSystem) async throws -> GroupAnswer {
        let reply = try await system.client.requestGroup(Array(group.utf8), timeout: .hang)
        return try JSON.decode(GroupAnswer.self, from: reply)
    }

    func seatsTaken(_ flight: String, _ system: TestSystem) async throws -> Int {
        try await system.ask("query.flight", #"{"flight_id": "\#(flight)"}"#, as: Flight.self).seatsTaken
    }

    @Test("are booked as a whole or not at all, and a duplicate gets the same reply")
    func allOrNone() async throws {
        try await TestSystem.with(["booking-intake", "booking-intake", "pricing", "stats"]) { system in
            try await schedule("F1", seats: 4, system)
            let first = family(3, flight: "F1")
            let reply = try await book(group("g1", first), system)
            #expect(reply.bookings.map(\.requestID) == first.map(\.id))
            #expect(reply.bookings.map(\.status) == [.confirmed, .confirmed, .confirmed])
            #expect(reply.bookings.map(\.totalPrice) == first.map(\.price))
            #expect(try await book(group("g1", first), system) == reply)
            #expect(try await seatsTaken("F1", system) == 3)

            // One seat is left, which is enough for the first member but not for the second.
            let second = family(2, flight: "F1")
            let refused = try await book(group("g2", second), system)
            #expect(refused.bookings.map(\.status) == [.rejected, .rejected])
            #expect(refused.bookings.map(\.reason) == [.group, .flightFull])
            #expect(try await seatsTaken("F1", system) == 3)

            var invalid = family(2, flight: "F1")
            invalid[1].age = 131
            let rejected = try await book(group("g3", invalid), system)
            #expect(rejected.bookings.map(\.reason) == [.group, .invalidRequest])

            // A group that reuses a request id is refused, and none of its requests is stored.
            let known = [first[0]] + family(1)
            #expect(try await system.ask("booking.group", group("g4", known)).code == .requestIDReused)
            let twice = family(1)
            #expect(try await system.ask("booking.group", group("g6", twice + twice)).code == .requestIDReused)
            #expect(try await system.ask("booking.group", group("g1", family(2))).code == .requestIDReused)
            let empty = try await system.ask("booking.group", #"{"group_id": "g5", "requests": []}"#)
            #expect(empty.code == .invalidRequest)
            #expect(try await system.bookings() == 7)
            try await eventually("all are counted") {
                let report = try await system.report()
                return report.bookingsConfirmed == 3 && report.bookingsRejected == 4
            }
        }
    }
}
