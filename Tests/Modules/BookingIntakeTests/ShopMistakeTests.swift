import CarameloContract
import CarameloRuntime
import CarameloSupport
import Testing

@testable import CarameloBookingIntake

@Suite("Mistyped addresses and places", .enabled(if: TestEnvironment.hasDatabases, "\(TestEnvironment.databaseHint)"))
struct ShopMistakeTests {
    @Test("a sale to an address that cannot receive mail is rejected, also when it is repeated after an erasure")
    func unusableAddress() async throws {
        try await Intake.with { intake in
            var request = SampleRequest()
            request.email = "berta@gmail,com"
            let outcome = try await intake.book(request)
            #expect(outcome.reason == .invalidRequest && outcome.problems?.map(\.field) == ["email"])
            #expect(outcome.email == nil)
            try await intake.handle(SampleMessage("customer.forget", #"{"email": "berta@gmail,com"}"#))
            let duplicate = try await intake.book(request)
            #expect(duplicate.bookingNumber == outcome.bookingNumber && duplicate.passengerName == nil)
        }
    }

    @Test("an exchange may keep an unusable address that is stored, but not bring a new one")
    func exchange() async throws {
        try await Intake.with { intake in
            try await intake.bookFamily()
            try await intake.execute("UPDATE bookings SET email = 'ana@gmail,com' WHERE request_id = 'ana-out'")
            for (id, status) in [("teo-out", BookingLine.Status.rejected), ("ana-out", .confirmed)] {
                let reply = try await intake.exchange(Family.exchange([id], to: "out") { $0.email = "ana@gmail,com" })
                #expect(reply.bookings.map(\.status) == [status])
            }
        }
    }

    @Test("a search finds a place in another case and without accents, unless several places match")
    func places() async throws {
        try await Intake.with { intake in
            for origin in ["Málaga", "La Palma", "León", "Leon"] {
                try await intake.offer(origin, #""origin": "\#(origin)""#)
            }
            let table = [
                ("Malaga", "San Andrés", ["Málaga"]), ("la palma", "SAN ANDRES", ["La Palma"]),
                ("Leon", "san andres", ["Leon"]), ("leon", "San Andrés", []), ("Malaga", "Cali", []),
                ("Malag", "San Andrés", []),
            ]
            let searches = table.map { origin, destination, _ in
                let places = #""origin": "\#(origin)", "destination": "\#(destination)""#
                return SampleMessage("query.flights", #"{\#(places), "from": "2100-01-10", "to": "2100-01-10"}"#)
            }
            let found = try await intake.handle(searches).map { try $0.answer(as: FlightList.self).flights }
            #expect(found.map { $0.map(\.flightID) } == table.map(\.2))
        }
    }
}
