import CarameloAMQP
import CarameloClient
import CarameloContract
import CarameloSupport
import Foundation
import Testing

@Suite("Flights and seats", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct FlightTests {
    private func withReplicas(_ body: (TestSystem) async throws -> Void) async throws {
        try await TestSystem.with(TestSystem.services + TestSystem.services, body)
    }

    private func schedule(
        _ id: String, to destination: String = "San Andrés", at time: String = "2100-01-01T00:00:00Z", seats: Int,
        revision: Int, _ system: TestSystem
    ) async throws -> CommandReply {
        try await system.ask(
            "flight.schedule",
            """
            {"flight_id": "\(id)", "destination": "\(destination)", "departs_at": "\(time)", "seats": \(seats), \
            "revision": \(revision)}
            """)
    }

    private func flight(_ id: String, _ system: TestSystem) async throws -> Flight {
        try await system.ask("query.flight", #"{"flight_id": "\#(id)"}"#, as: Flight.self)
    }

    @Test("a flight is never overbooked, and every seat is sold")
    func scarceFlight() async throws {
        try await withReplicas { system in
            #expect(try await schedule("F1", seats: 20, revision: 1, system) == .done)
            let requests = (0..<60).map { _ in
                var request = SampleRequest()
                request.more = #", "flight_id": "F1""#
                return request
            }
            let outcomes = try await withThrowingTaskGroup { group in
                for request in requests { group.addTask { try await system.book(request) } }
                return try await group.reduce(into: [BookingOutcome]()) { $0.append($1) }
            }
            let confirmed = outcomes.filter { $0.status == .confirmed }
            #expect(confirmed.count == 20)
            #expect(outcomes.filter { $0.reason == .flightFull }.count == 40)
            #expect(try await flight("F1", system).seatsTaken == 20)
            #expect(try await schedule("F1", seats: 19, revision: 2, system).code == .seatsBelowTaken)
            let first = try #require(confirmed.first)
            #expect(try await system.cancel(first.requestID) == .done)
            #expect(try await flight("F1", system).seatsTaken == 19)
            #expect(try await schedule("F1", seats: 19, revision: 2, system) == .done)
            #expect(try await schedule("F1", seats: 90, revision: 1, system) == .superseded)
        }
    }

    @Test("a flight with passengers can't change its destination")
    func otherDestination() async throws {
        try await withReplicas { system in
            #expect(try await schedule("F1", seats: 9, revision: 1, system) == .done)
            #expect(try await schedule("F1", to: "Cali", seats: 9, revision: 2, system) == .done)
            #expect(try await schedule("F1", seats: 9, revision: 3, system) == .done)
            // The bookings race against the changes of destination. Only one of the two can succeed.
            async let changes = withThrowingTaskGroup { group in
                for revision in 4...30 {
                    group.addTask { try await schedule("F1", to: "Cali", seats: 9, revision: revision, system) }
                }
                return try await group.reduce(into: [CommandReply]()) { $0.append($1) }
            }
            let outcomes = try await withThrowingTaskGroup { group in
                for _ in 0..<9 {
                    var request = SampleRequest()
                    request.more = #", "flight_id": "F1""#
                    group.addTask { [request] in try await system.book(request) }
                }
                return try await group.reduce(into: [BookingOutcome]()) { $0.append($1) }
            }
            #expect(try await changes.allSatisfy { $0.ok || $0.code == .seatsTaken })
            let confirmed = outcomes.filter { $0.status == .confirmed }
            #expect(outcomes.filter { $0.status == .rejected }.allSatisfy { $0.reason == .wrongDestination })
            let stored = try await flight("F1", system)
            #expect(stored.seatsTaken == confirmed.count)
            #expect(stored.destination == (confirmed.isEmpty ? "Cali" : "San Andrés"))

            #expect(try await schedule("F2", to: "Cali", seats: 9, revision: 1, system) == .done)
            #expect(try await schedule("F2", seats: 9, revision: 2, system) == .done)
            var request = SampleRequest()
            request.more = #", "flight_id": "F2""#
            #expect(try await system.book(request).status == .confirmed)
            let refused = try await schedule("F2", to: "Cali", seats: 9, revision: 3, system)
            #expect(refused.code == .seatsTaken)
            #expect(refused.detail == "seats to 'San Andrés' are taken: 1")
            // Simulates a redelivery of the first change, with and without a revision.
            #expect(try await schedule("F2", to: "Cali", seats: 9, revision: 1, system) == .superseded)
            let older = #"{"flight_id": "F2", "destination": "Cali", "departs_at": "2100-01-01T00:00:00Z", "seats": 9}"#
            #expect(try await system.ask("flight.schedule", older).code == .seatsTaken)
            // The refused change didn't store its revision.
            #expect(try await schedule("F2", seats: 8, revision: 3, system) == .done)
            #expect(try await system.cancel(request.id) == .done)
            #expect(try await schedule("F2", to: "Cali", seats: 9, revision: 4, system) == .done)
        }
    }

    @Test("a quote has the price, and the reason if the flight can't be booked now")
    func quotes() async throws {
        try await TestSystem.with(["booking-intake", "pricing"]) { system in
            #expect(try await schedule("elsewhere", to: "Cali", seats: 1, revision: 1, system) == .done)
            #expect(try await schedule("gone", at: "2020-01-01T00:00:00Z", seats: 1, revision: 1, system) == .done)
            #expect(try await schedule("full", seats: 0, revision: 1, system) == .done)
            #expect(try await schedule("free", seats: 1, revision: 1, system) == .done)
            func quote(_ flight: String?) async throws -> Quote {
                let query = QuoteRequest(
                    destination: "San Andrés", hasPet: true, hasPromotion: true, flightID: flight)
                let body = String(decoding: JSON.encode(query), as: UTF8.self)
                return try await system.ask("query.quote", body, as: Quote.self)
            }
            let plain = try await quote(nil)
            #expect((plain.totalPrice, plain.flightID, plain.reason) == (36_360_000, nil, nil))
            for (flight, reason) in [
                ("none", "unknown_flight"), ("elsewhere", "wrong_destination"), ("gone", "flight_departed"),
                ("full", "flight_full"), ("free", nil),
            ] as [(String, String?)] {
                let quote = try await quote(flight)
                #expect((quote.flightID, quote.reason?.rawValue) == (flight, reason))
                #expect((quote.totalPrice, quote.discount) == (plain.totalPrice, plain.discount))
            }
            #expect(try await flight("free", system).seatsTaken == 0)
            for (flight, expectedText) in [
                ("full", "Flight full can't be booked: the flight is full."),
                ("free", "Flight free can be booked now."),
            ] {
                let shown = try await run(
                    TestEnvironment.binaries + "/bookings",
                    ["quote", "--destination", "San Andrés", "--flight", flight],
                    environment: system.environment)
                #expect(
                    shown.status == 0 && shown.output.contains("345,600") && shown.output.contains(expectedText),
                    "\(shown)")
            }
            let nowhere = #"{"destination": "Nowhere", "flight_id": "free"}"#
            #expect(try await system.ask("query.quote", nowhere).code == .unknownDestination)
        }
    }
}
