import CarameloAMQP
import CarameloContract
import CarameloPostgres
import CarameloRuntime
import CarameloSupport
import Testing

@testable import CarameloBookingIntake
@testable import CarameloPricing

@Suite("Offers follow their inputs", .enabled(if: TestEnvironment.hasDatabases, "\(TestEnvironment.databaseHint)"))
struct OfferTests {
    private let doubling = #""percent": 100"#

    @Test("a command that changes a price is answered once that price is on sale, also when it is repeated")
    func deferredReplies() async throws {
        try await Intake.with { intake in
            try await intake.offer("A")
            let command = SampleMessage(tariff: [doubling])
            for _ in 1...2 { #expect(try await intake.handle(command).replies.isEmpty) }
            #expect(try await intake.heldFare(on: "A") == usualFare)
            #expect(try await intake.health().offers?.count == 8)
            let replies = try await intake.updateOffers().map { try $0.decoded }
            #expect(replies.map(\.revision) == [1, 1] && replies.map(\.repeated) == [nil, true])
            #expect(try await intake.heldFare(on: "A") == 2 * usualFare)
            #expect(try await intake.health().offers?.count == 0)

            let fare = SampleMessage("destination.set", #"{"destination": "San Andrés", "base_fare": 500}"#)
            #expect(try await intake.handle(fare).replies.isEmpty)
            #expect(try await intake.heldFare(on: "A") == 2 * usualFare)
            #expect(try await intake.updateOffers().map(\.correlationID) == [fare.message.correlationID])
            #expect(try await intake.heldFare(on: "A") == 1_000)
        }
    }

    @Test("a new flight is not on sale before it has a price, and delays no other command")
    func newFlight() async throws {
        try await Intake.with { intake in
            try await intake.offer("A")
            try await intake.setTariff(doubling)
            #expect(try await intake.offer("B").replies.isEmpty)
            #expect(try await intake.offer("A", seats: 20).code == "ok")
            #expect(try await intake.flight("B").totalPrice == nil)
            #expect(try await intake.hold("h", ["B": 1]).code == "sale_closed")
            #expect(try await intake.book(SampleRequest(flight: "B")).reason == .saleClosed)
            #expect(
                try await intake.ask("query.quote", #"{"destination": "San Andrés", "flight_id": "B"}"#).code
                    == .saleClosed)
            let search = try await intake.ask(
                "query.flights", #"{"destination": "San Andrés", "seats": 1}"#, as: FlightList.self)
            #expect(search.flights.map(\.flightID) == ["A"])
            #expect(try await intake.updateOffers().count == 1)
            #expect(try await intake.flight("B").totalPrice == 2 * usualFare + usualTax)
        }
    }

    @Test("a sale that has waited for a flight's new destination does not get the former destination's price")
    func newDestination() async throws {
        try await Intake.with { intake in
            try await intake.offer("A")
            try await intake.setTariff(doubling)
            var locking: Task<[StoredKey: SeatedFlight], any Error>?
            try await intake.holding("UPDATE flights SET destination = 'Leticia'") {
                locking = Task {
                    try await intake.database.inTransaction { connection throws(PostgresError) in
                        try FlightRows.lock([StoredKey("A")], on: connection)()
                    }
                }
                try await eventually("the sale waits") {
                    try await intake.selectInt(
                        "SELECT count(*) FROM pg_stat_activity WHERE datname = current_database() AND wait_event_type = 'Lock'"
                    ) > 0
                }
            }
            #expect(try await locking?.value[StoredKey("A")]?.isUnpriced == true)
        }
    }

    @Test("an answer to former inputs is not stored", arguments: ["flight", "tariff", "no tariff"])
    func lateAnswer(change: String) async throws {
        try await Intake.with { intake in
            try await intake.offer("A")
            try await intake.handle(SampleMessage(tariff: [doubling]))
            try await intake.updateOffers(batches: 1) {
                switch change {
                case "flight": try await intake.offer("A", #""base_fare": 700"#)
                case "tariff": try await intake.handle(SampleMessage(tariff: [#""base_fare": 1400"#]))
                default: try await intake.handle(SampleMessage(tariff: []))
                }
            }
            #expect(try await intake.heldFare(on: "A") == (change == "flight" ? 700 : usualFare))
            #expect(try await intake.updateOffers().count == (change == "no tariff" ? 1 : 2))
            #expect(try await intake.heldFare(on: "A") == (change == "no tariff" ? usualFare : 1_400))
        }
    }

    @Test("offers whose answer is lost are asked for again, and the reply keeps waiting")
    func lostAnswer() async throws {
        try await Intake.with { intake in
            try await intake.offer("A")
            try await intake.handle(SampleMessage(tariff: [doubling]))
            await #expect(throws: TestFailure.self) { try await intake.updateOffers { throw TestFailure("no answer") } }
            // A replica dies with its claim.
            #expect(try await OfferRows.claim(in: intake.database).count == 8)
            try await intake.execute("UPDATE outdated_offers SET claimed_at = claimed_at - interval '1 minute'")
            #expect(try await OfferReplies.takeDue(in: intake.database).isEmpty)
            #expect(try await intake.replica.updateOffers().count == 1)
            #expect(try await intake.heldFare(on: "A") == 2 * usualFare)
        }
    }

    @Test("the day of a departure is that at the origin, whose zone can change")
    func zones() async throws {
        try await Intake.with { intake in
            // This is 9 January in Honolulu, and 10 January in Bogotá.
            try await intake.handle(
                SampleMessage(
                    "flight.schedule",
                    """
                    {"flight_id": "A", "origin": "Cali", "destination": "San Andrés", "seats": 9,
                    "departs_at": "2100-01-10T06:00:00Z"}
                    """))
            try await intake.setTariff(#""departs_to": "2100-01-09", \#(doubling)"#)
            #expect(try await intake.heldFare(on: "A") == usualFare)
            try await intake.handle(
                SampleMessage("destination.set", #"{"destination": "Cali", "time_zone": "Pacific/Honolulu"}"#))
            try await intake.updateOffers()
            #expect(try await intake.heldFare(on: "A") == 2 * usualFare)

            let other = try await HealthCheck(database: intake.database, timeZone: "Europe/Madrid").read(timeout: .hang)
            #expect(other.dependencies[0].note?.contains("time zone America/Bogota") == true)
        }
    }

    @Test("periods follow the database's clock without pricing; an offer is renewed, or else its sale ends")
    func periods() async throws {
        try await Intake.with { intake in
            try await intake.offer("A")
            let days = (1...60).map {
                #""sold_from": "\#(Timestamp.now.advanced(bySeconds: $0 * 86_400))", "percent": 1"#
            }
            try await intake.handle(SampleMessage(tariff: days))
            try await intake.updateOffers()
            func pass(days: Int) async throws {
                try await intake.execute(
                    """
                    UPDATE offers SET starts_ms = ARRAY(SELECT unnest(starts_ms) - \(days * 86_400_000)),
                        renew_at = renew_at - interval '\(days) days'
                    """)
            }
            try await pass(days: 2)
            #expect(try await intake.heldFare(on: "A") == usualFare / 100 * 102)
            try await pass(days: 50)
            #expect(try await intake.heldFare(on: "A") == nil)
            try await intake.updateOffers()
            #expect(try await intake.heldFare(on: "A") == usualFare)
        }
    }

    @Test("a tariff replaces only the revision that was edited, and names only known places")
    func refusals() async throws {
        try await Intake.with { intake in
            #expect(try await intake.ask("query.tariff", "{}", as: Tariff.self) == .empty)
            try await intake.offer("A", #""origin": "Quibdó""#)
            try await intake.setTariff(#""origin": "QUIBDO", "destination": "san andres", "percent": -12.5"#)
            #expect(try await intake.handle(SampleMessage(tariff: [], #""replaces": 0"#)).code == "tariff_changed")
            let unknown = try await intake.handle(SampleMessage(tariff: [doubling, #""origin": "Quito", "tax": 0"#]))
                .answer()
            #expect(unknown.problems?.map(\.field) == ["rules[1].origin"])
            #expect(try await intake.heldFare(on: "A") == usualFare / 8 * 7)
            #expect(try await intake.handle(SampleMessage(tariff: [], #""replaces": 1"#)).answer().revision == 2)
            let former = try await intake.ask("query.tariff_revision", #"{"revision": 1}"#, as: TariffRevision.self)
            #expect(former.tariff.rules.map(\.percent?.hundredths) == [-1_250] && former.by == "tests (unverified)")
        }
    }

    @Test("a preview covers every coming flight once, and the destinations without flights")
    func preview() async throws {
        try await Intake.with { intake in
            try await intake.execute(
                """
                INSERT INTO flights (flight_id, destination, departs_at, seats)
                SELECT 'F' || n, 'Cali', date_trunc('day', now()) + (n / 100 * 10 - 5) * interval '1 day', 9
                FROM generate_series(0, 699) n
                """)
            var query = TariffPreviewQuery(command: try TariffSet.read(SampleMessage(tariff: [doubling]).message.body))
            var total = TariffPreview(revision: 0)
            repeat {
                let forwarded = try await intake.handle(SampleMessage("query.tariff_preview", JSON.encode(query)))
                    .messages
                total.add(try RouteTable.routes.tariffComparison.read(forwarded[0].message.body).preview)
                query.after = total.next
            } while query.after != nil
            #expect([total.flights, total.changed, total.changedDestinations] == [600, 600, 6])
        }
    }

    @Test(
        "while rules exist, the statements of release 2.0 fail as if the database were unavailable",
        arguments: ["current_epoch()", "seats_held_by('shop', now())"])
    func previousRelease(call: String) async throws {
        try await Intake.with { intake in
            try await intake.setTariff(doubling)
            await #expect(throws: DependencyUnavailable.self) { try await intake.execute("SELECT \(call)") }
            try await intake.setTariff()
            try await intake.execute("SELECT \(call)")
        }
    }
}
