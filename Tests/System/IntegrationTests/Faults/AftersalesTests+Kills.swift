import CarameloAMQP
import CarameloClient
import CarameloContract
import CarameloSupport
import Foundation
import Testing

extension AftersalesTests {
    @Test("events of a flight cancellation stored before a crash are published, then marked as published")
    func unpublishedEvents() async throws {
        let crashPointFolder = TestEnvironment.folder + "/moments-" + UUID().uuidString
        try FileManager.default.createDirectory(atPath: crashPointFolder, withIntermediateDirectories: true)
        try await TestSystem.with(
            ["booking-intake", "pricing"], environment: ["CARAMELO_CRASH_POINTS": crashPointFolder]
        ) {
            system in
            try await schedule("F1", seats: 2, system)
            try await schedule("F2", seats: 1, system)
            for _ in 1...2 { #expect(try await system.book(request(on: "F1")).status == .confirmed) }
            try system.start("notifier")
            try Data().write(to: URL(filePath: crashPointFolder + "/stored:inbox:flight.cancel"))
            let cancellation = JSON.encode(FlightCancel(flightID: "F1", moveTo: "F2", preview: false))
            try await system.client.publish(ClientMessage("flight.cancel", cancellation), timeout: .hang)
            try await eventually("it is killed") { !system.replicas(of: "booking-intake")[0].isRunning }
            // Empties the outbox, as a replica that was still publishing the confirmations would do.
            _ = try await system.stored("WITH gone AS (DELETE FROM announcements) SELECT 0")
            try system.start("booking-intake")
            try await eventually("both passengers are told") {
                ["change announced", "status=cancelled"].allSatisfy {
                    system.replicas(of: "notifier")[0].logged.contains($0)
                }
            }
            try await eventually("the change is noted as announced") {
                try await system.stored("SELECT count(event) FROM booking_changes") == 0
            }
        }
    }

    @Test("each passenger of a cancelled flight is either moved or cancelled, once, despite crashes")
    func killed() async throws {
        try await TestSystem.with(["booking-intake", "booking-intake", "pricing"]) { system in
            for (flight, seats) in [("F1", 60), ("F2", 25)] {
                let body = """
                    {"flight_id": "\(flight)", "destination": "San Andrés", "departs_at": "2100-01-01T00:00:00Z", "seats": \(seats)}
                    """
                #expect(try await system.ask("flight.schedule", body) == .done)
            }
            let requests = (0..<60).map { _ in
                var request = SampleRequest()
                request.more = #", "flight_id": "F1""#
                return request
            }
            try await withThrowingTaskGroup { group in
                for request in requests { group.addTask { _ = try await system.book(request) } }
                try await group.waitForAll()
            }
            var stream = try await system.client.outcomes { _ in }.makeAsyncIterator()
            async let reply = system.ask("flight.cancel", #"{"flight_id": "F1", "move_to": "F2"}"#)
            for _ in 0..<3 {
                try system.crash("booking-intake")
                try await system.ready()
            }
            #expect(try await reply.ok)
            // Events that were not published before a crash are published later, with the same id.
            var moved: [String: Set<String>] = [:]
            var cancelled: Set<String> = []
            while moved.count + cancelled.count < 60, let announcement = await stream.next() {
                if let change = try? JSON.decode(BookingChanged.self, from: announcement.message.body) {
                    moved[change.booking.requestID, default: []].insert(change.eventID)
                } else if let outcome = try? announcement.outcome(), outcome.status == .cancelled {
                    cancelled.insert(outcome.requestID)
                }
            }
            #expect(moved.count == 25 && cancelled.count == 35 && cancelled.isDisjoint(with: moved.keys))
            #expect(moved.values.allSatisfy { $0.count == 1 })
            let flight = try await system.ask("query.flight", #"{"flight_id": "F2"}"#, as: Flight.self)
            #expect(flight.seatsTaken == 25)
            #expect(try await system.bookings("status = 'confirmed' AND flight_id = 'F2'") == 25)
        }
    }
}
