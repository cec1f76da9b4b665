import CarameloClient
import CarameloContract
import CarameloPostgres
import CarameloSupport
import Testing

extension AftersalesTests {
    @Test("a command releases the flight's lock while it waits for a passenger's lock, as cancellations need both")
    func lockOrder() async throws {
        try await TestSystem.with(["booking-intake", "pricing"]) { system in
            /// Books a passenger and locks their row in `table`, as a cancellation does before it locks the flight.
            func lockNewPassenger(in table: String) async throws -> PostgresConnection {
                var request = request(on: "F1")
                request.email = request.id.lowercased() + "@example.com"
                #expect(try await system.book(request).status == .confirmed)
                let other = PostgresConnection(url: system.databaseURL, applicationName: "tests", connectSeconds: 60)
                try await other.execute(
                    script: "BEGIN; SELECT FROM \(table) WHERE email = '\(request.email)' FOR UPDATE")
                return other
            }
            func waitsWithoutFlight(for other: PostgresConnection) async throws {
                let waiting =
                    "SELECT 1 FROM pg_locks WHERE NOT granted AND pg_backend_pid() = ANY(pg_blocking_pids(pid))"
                try await eventually("the command waits, or is set aside") {
                    try await !other.query(waiting + " UNION ALL SELECT 1 FROM inbox WHERE state = 'retry'").isEmpty
                }
                try await eventually("the flight is not locked") {
                    try await system.stored("SELECT count(*) FROM (SELECT FROM flights FOR UPDATE SKIP LOCKED) f") == 1
                }
            }
            try await schedule("F1", seats: 9, system)
            let commands = [
                ("flight.schedule", #"{"flight_id": "F1", "departs_at": "2100-02-01T00:00:00Z"}"#, "bookings"),
                ("flight.cancel", #"{"flight_id": "F1"}"#, "customers"),
            ]
            for (key, body, table) in commands {
                let early = try await lockNewPassenger(in: table)
                try await system.client.publish(.init(key, Array(body.utf8)), timeout: .hang)
                try await waitsWithoutFlight(for: early)
                let late = try await lockNewPassenger(in: table)
                await early.close()
                try await waitsWithoutFlight(for: late)
                await late.close()
                try await eventually("both are told") {
                    try await system.stored("SELECT count(*) FROM booking_changes") == 2
                }
            }
            try await eventually("all are cancelled") { try await system.bookings("status = 'cancelled'") == 4 }
        }
    }
}
