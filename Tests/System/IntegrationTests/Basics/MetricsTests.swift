import CarameloAMQP
import CarameloContract
import CarameloPostgres
import CarameloSupport
import Foundation
import Testing

@Suite("Metrics", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct MetricsTests {
    private func value(_ series: String, of process: ServiceProcess) async throws -> Double? {
        let lines = try await process.get("metrics").body.split(separator: "\n")
        return lines.first { $0.hasPrefix(series + " ") }.flatMap { Double($0.dropFirst(series.count + 1)) }
    }

    @Test("count bookings, amounts, rejections and candies once, even for repeated requests")
    func business() async throws {
        try await TestSystem.with(["booking-intake", "pricing", "candy-accounting"]) { system in
            var raw = try RawChannel(system.amqpURL)
            try raw.listen("outcomes", to: "booking_notifications")
            var requests = [SampleRequest(), SampleRequest(), SampleRequest(), SampleRequest()]
            requests[0].age = 9
            requests[1].destination = "Cartagena"
            requests[2].destination = "Atlantis"
            for request in requests {
                // The second request is a duplicate, which books nothing.
                for _ in 1...2 { try raw.publish(request.body, key: "booking.request") }
            }
            _ = try raw.take(4)
            try raw.publish(Array(#"{"request_id": "\#(requests[3].id)"}"#.utf8), key: "booking.cancel")
            _ = try raw.take(1)
            let intake = system.replicas(of: "booking-intake")[0]
            let candies = system.replicas(of: "candy-accounting")[0]
            for (series, expected) in [
                (#"caramelo_confirmed_bookings_total{destination="San Andrés"}"#, 2),
                (#"caramelo_takings_cents_total{destination="San Andrés"}"#, requests[0].price + requests[3].price),
                (#"caramelo_takings_cents_total{destination="Cartagena"}"#, requests[1].price),
                (#"caramelo_cancelled_bookings_total{destination="San Andrés"}"#, 1),
                (#"caramelo_refunds_cents_total{destination="San Andrés"}"#, requests[3].price),
                (#"caramelo_rejected_bookings_total{reason="unknown_destination"}"#, 1),
                (#"caramelo_rejected_bookings_total{reason="flight_full"}"#, 0),
                ("caramelo_booking_duration_seconds_count", 3),
            ] {
                #expect(try await value(series, of: intake) == Double(expected), "\(series)")
            }
            try await eventually("candies") { try await value("caramelo_candies_total", of: candies) == 3 }
            #expect(try await value("caramelo_candies_cost_cents_total", of: candies) == 150_000)
        }
    }

    @Test("show the age of the oldest message, and the use of the database")
    func waiting() async throws {
        try await TestSystem.with(["booking-intake"]) { system in
            let intake = system.replicas(of: "booking-intake")[0]
            let age = #"caramelo_oldest_message_age_seconds{queue="booking-intake.requests"}"#
            let used = #"caramelo_database_connections{state="used"}"#
            let inserts =
                #"db_client_operation_duration_seconds_count{db_system_name="postgresql",db_operation_name="INSERT"}"#
            #expect(try await value(age, of: intake) == 0)
            let before = try await value(inserts, of: intake) ?? 0
            let database = PostgresConnection(
                url: system.databaseURL, applicationName: "tests", connectSeconds: 60)
            // A request that waits for a lock would be set aside, so the trigger polls for a row in `gate` instead.
            try await database.execute(
                script: """
                    CREATE TABLE gate (is_open boolean);
                    CREATE FUNCTION wait_at_gate() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN
                        WHILE NOT EXISTS (SELECT FROM gate) LOOP PERFORM pg_sleep(0.05); END LOOP; RETURN NEW; END';
                    CREATE TRIGGER wait_at_gate BEFORE INSERT ON bookings FOR EACH ROW EXECUTE FUNCTION wait_at_gate()
                    """)
            var message = AMQPMessage(body: SampleRequest().body)
            message.timestamp = UInt64(Date.now.timeIntervalSince1970) - 100
            var raw = try RawChannel(system.amqpURL)
            try raw.publish(message, to: "bookings", key: "booking.request")
            try await eventually("the message is counted as old") { try await value(age, of: intake) ?? 0 >= 100 }
            #expect(try await value(used, of: intake) ?? 0 >= 1)
            try await database.execute(script: "INSERT INTO gate VALUES (true)")
            await database.close()
            try await eventually("no message is old") { try await value(age, of: intake) == 0 }
            #expect(try await value(inserts, of: intake) ?? 0 > before)
        }
    }
}
