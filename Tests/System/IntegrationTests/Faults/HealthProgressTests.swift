import CarameloClient
import CarameloContract
import CarameloPostgres
import CarameloSupport
import Foundation
import Testing

@Suite(
    "The health check while all servers respond", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct HealthProgressTests {
    /// A database fault: the SQL that begins and ends the fault, and the codes and words that the health check must report.
    struct Fault: Sendable, CustomTestStringConvertible {
        let testDescription: String
        let begin: String
        let end: String
        let codes: [String]
    }

    static let faults = [
        Fault(
            testDescription: "a table is locked",
            begin: """
                SET idle_in_transaction_session_timeout = 0; BEGIN; LOCK destinations, booking_changes
                """, end: "COMMIT", codes: ["no_progress", "command_waits", "pg_terminate_backend"]),
        Fault(
            testDescription: "an index build blocks the writes of bookings",
            begin: "SET idle_in_transaction_session_timeout = 0; BEGIN; LOCK bookings IN SHARE MODE", end: "COMMIT",
            codes: ["server_fails"]),
        Fault(
            testDescription: "every request fails",
            begin: "ALTER TABLE bookings ADD CONSTRAINT broken CHECK (status <> 'pending') NOT VALID",
            end: "ALTER TABLE bookings DROP CONSTRAINT broken", codes: ["messages_fail"]),
        Fault(
            testDescription: "no epoch can begin",
            begin: "ALTER TABLE epochs ADD CONSTRAINT broken CHECK (false); UPDATE lineage SET server_start = now()",
            end: "ALTER TABLE epochs DROP CONSTRAINT broken", codes: ["server_fails"]),
    ]

    @Test("reports work that is stuck in any replica, until the work continues", arguments: faults)
    func stuck(_ fault: Fault) async throws {
        try await TestSystem.with(TestSystem.services + ["booking-intake"], isLong: true) { system in
            let earlier = try await system.book()
            let database = PostgresConnection(url: system.databaseURL, applicationName: "tests", connectSeconds: 60)
            try await database.execute(script: fault.begin)
            let cancellation = Array(#"{"request_id": "\#(earlier.requestID)"}"#.utf8)
            try await system.client.publish(ClientMessage("booking.cancel.tests", cancellation), timeout: .hang)
            try await system.client.publish(ClientMessage("booking.request", SampleRequest().body), timeout: .hang)
            try await eventually("health reports \(fault.codes) twice in a row") {
                let reports = [try await system.health(), try await system.health()]
                return reports.allSatisfy { report in
                    !report.isWell && fault.codes.allSatisfy { report.text.contains($0) }
                }
            }
            try await database.execute(script: fault.end)
            await database.close()
            try await eventually("both commands have taken effect") {
                let counts = [
                    try await system.bookings("status = 'confirmed'"),
                    try await system.bookings("status = 'cancelled'"),
                ]
                return counts == [1, 1]
            }
            try await eventually("all is well") { try await system.health().isWell }
            #expect(try await system.deadLetters().isEmpty)
        }
    }
}
