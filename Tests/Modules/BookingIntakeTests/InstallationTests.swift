import CarameloAMQP
import CarameloConnections
import CarameloContract
import CarameloRuntime
import CarameloSupport
import Testing

@testable import CarameloBookingIntake

@Suite("Currency and time zones", .enabled(if: TestEnvironment.hasDatabases, "\(TestEnvironment.databaseHint)"))
struct InstallationTests {
    private let euros = SaleSettings(currency: Currency(known: "EUR"), pointAmount: 100)

    @discardableResult
    private func register(_ name: String, zone: String?, in intake: Intake) async throws -> CommandReply {
        var command = DestinationSet(destination: name, baseFare: 8_990, tax: 1_000, petTax: 0)
        command.timeZone = zone
        return try await intake.handle(SampleMessage("destination.set", JSON.encode(command))).answer()
    }

    @Test("a new database has the samples only in pesos, and only on request")
    func samples() async throws {
        for (sale, hasSamples, count) in [(SaleSettings(), true, 7), (SaleSettings(), false, 0), (euros, true, 0)] {
            try await Intake.with(sale: sale, hasSamples: hasSamples) { intake in
                let list = try await intake.ask("query.destinations", "{}", as: DestinationList.self)
                #expect(list.destinations.count == count)
                #expect(list.currency == sale.currency.code && list.timeZone == "America/Bogota")
            }
        }
    }

    @Test("amounts keep the database's currency, and a replica with another currency does not start")
    func currency() async throws {
        try await Intake.with(sale: euros) { intake in
            try await register("San Andrés", zone: nil, in: intake)
            try await intake.offer("F")
            let booking = try await intake.book(SampleRequest(flight: "F"))
            #expect(booking.currency == "EUR" && booking.loyaltyPoints == 599)
            let quote = try await intake.ask(
                "query.quote", #"{"destination": "San Andrés", "flight_id": "F"}"#, as: Quote.self)
            #expect(quote.currency == "EUR")
            #expect(try await intake.ask("query.sales", "{}", as: SalesList.self).currency == "EUR")

            let pesos = Database(url: intake.url, files: TLSFiles(), logger: intake.database.logger)
            let error = await #expect(throws: DependencyUnavailable.self) { try await pesos.migrate() }
            #expect(error?.reason == "the amounts in the database are in EUR, but CURRENCY is COP")
        }
    }

    @Test("a cancellation takes back the points that the booking earned under an earlier setting")
    func points() async throws {
        try await Intake.with(sale: SaleSettings(pointAmount: 100)) { intake in
            let requests = [SampleRequest(), SampleRequest()]
            for request in requests { try await intake.book(request) }
            #expect(try await intake.selectInt("SELECT points FROM customers") == 500 + 2 * usualPrice / 100)
            for request in requests { try await intake.handle(request.cancellation) }
            #expect(try await intake.selectInt("SELECT points FROM customers") == 500)
        }
    }

    @Test("a destination keeps its zone if the next command has none, and refuses an unusable zone")
    func destinationZone() async throws {
        try await Intake.with { intake in
            for (zone, problems) in [
                ("Atlantic/Canary", nil), (nil, nil), ("Canary", ["time_zone"]), ("", ["time_zone"]),
            ] {
                #expect(try await register("Tenerife", zone: zone, in: intake).problems?.map(\.field) == problems)
                let stored = try await intake.ask(
                    "query.destination", #"{"destination": "Tenerife"}"#, as: Destination.self)
                #expect(stored.timeZone == "Atlantic/Canary")
            }
        }
    }

    @Test("a search by origin uses the origin's local dates, and replies have the zones, but public events do not")
    func flightZones() async throws {
        try await Intake.with { intake in
            try await register("Auckland", zone: "Pacific/Auckland", in: intake)
            try await register("San Andrés", zone: "America/Panama", in: intake)
            // 13:00 UTC is 02:00 on the next day in Auckland.
            let flight =
                #"{"flight_id": "F", "origin": "Auckland", "destination": "San Andrés", "seats": 1, "departs_at": "2100-01-10T13:00:00Z"}"#
            try await intake.handle(SampleMessage("flight.schedule", flight))
            func search(_ origin: String, _ day: String) async throws -> [Flight] {
                let body = #"{"origin": \#(origin), "from": "\#(day)", "to": "\#(day)"}"#
                return try await intake.ask("query.flights", body, as: FlightList.self).flights
            }
            #expect(try await search(#""Auckland""#, "2100-01-10") == [])
            #expect(try await search(#""Auckland""#, "2100-01-11").map(\.originTimeZone) == ["Pacific/Auckland"])
            #expect(try await search("null", "2100-01-10").map(\.destinationTimeZone) == ["America/Panama"])

            let request = SampleRequest(flight: "F")
            let events: [BookingOutcome] = try await intake.price(intake.handle(request.message)).flatMap(\.messages)
                .bodies("booking.confirmed")
            #expect(events.map(\.originTimeZone) == [nil])
            #expect(try await intake.booking(request).originTimeZone == "Pacific/Auckland")
        }
    }
}
