import CarameloContract
import CarameloRuntime
import CarameloSupport
import Testing

@Suite("query.alike", .enabled(if: TestEnvironment.hasDatabases, "\(TestEnvironment.databaseHint)"))
struct AlikeTests {
    private static func ticket(_ name: String, on flight: String, email: String = "ana@example.com") -> Ticket {
        var ticket = Ticket(Family.request("row", on: flight))
        (ticket.name, ticket.email) = (name, email)
        return ticket
    }

    @Test("finds a booking by each flight and name that it has had, and gives its latest replacement")
    func versions() async throws {
        try await Intake.with { intake in
            for day in 10...14 { try await intake.offer("F\(day)", day: day) }
            var request = Family.request("ana", on: "F10")
            (request.passengerName, request.phone) = ("Nora Beltrán", "300 555 0111")
            try await intake.price(intake.handle(SampleMessage("booking.request.tests", JSON.encode(request))))
            let change = #"{"request_id": "ana", "flight_id": "F11", "passenger_name": "Eva Ríos"}"#
            #expect(try await intake.handle(SampleMessage("booking.change", change)).code == "ok")
            #expect(try await intake.ask("flight.cancel", #"{"flight_id": "F11", "move_to": "F12"}"#).ok)
            try await intake.exchange(Family.exchange(["ana"], to: "F12") { $0.passengerName = "Eva Ríos" })
            try await intake.exchange(Family.exchange(["ana2"], to: "F13") { $0.passengerName = "Ida Paz" })

            for (name, flight) in [("Nora Beltrán", "F10"), ("Nora Veltrán", "F11"), ("Ida Paz", "F10")] {
                let ticket = Self.ticket(name, on: flight, email: "other@example.com")
                let result = try await intake.alike(ticket)
                #expect(result.similar == [] && result.related?.map(\.requestID) == ["ana"], "\(name)")
                #expect(result.related?.first?.closest.map(ticket.resembles) == true, "\(name)")
                let replacement = try #require(result.replacements?["ana"])
                #expect(replacement.requestID == "ana22" && replacement.ticket.flight == "F13")
                #expect(replacement.phone == "300 555 0111" && replacement.language == "")
            }
            for ticket in [Self.ticket("Leo Gil", on: "F10"), Self.ticket("Ida Paz", on: "F14")] {
                let result = try await intake.alike(ticket)
                #expect(result.similar == [] && result.related == nil)
            }
            #expect(try await intake.alike(Self.ticket("Ida Paz", on: "F10"), as: "query.alike.other").related == nil)
        }
    }

    @Test("finds a passenger's seat under the same address on a flight that overlaps in time")
    func overlaps() async throws {
        try await Intake.with { intake in
            try await intake.offer("booked", #""arrives_at": "2100-01-10T12:00:00Z""#)
            let departures = [
                ("same", "10:00", true), ("during", "11:59", true), ("later", "12:01", false),
                ("before", "09:00", false),
            ]
            for (flight, time, _) in departures {
                try await intake.schedule(flight, at: "2100-01-10T\(time):00Z", seats: 1)
            }
            var request = SampleRequest(flight: "booked")
            (request.name, request.email) = ("Nora Beltrán", "ANA@example.com")
            try await intake.book(request)
            for (flight, _, overlaps) in departures {
                let result = try await intake.alike(Self.ticket("BELTRAN/NORA", on: flight))
                #expect(result.related?.map(\.requestID) == (overlaps ? [request.id] : nil), "\(flight)")
                #expect(result.similar == [] && result.leg?.flightID == flight)
            }
            let others = [
                Self.ticket("Iván Beltrán", on: "same"),
                Self.ticket("Nora Beltrán", on: "same", email: "n@example.com"),
            ]
            for ticket in others { #expect(try await intake.alike(ticket).related == nil) }
            try await intake.handle(request.cancellation)
            #expect(try await intake.alike(Self.ticket("Nora Beltrán", on: "same")).related == nil)
        }
    }
}

extension Intake {
    fileprivate func alike(_ ticket: Ticket, as key: String = "query.alike") async throws -> AlikeAnswer.Result {
        let query = SampleMessage(key, JSON.encode(AlikeQuery([AlikeQuery.Row(ticket, ids: [])])))
        return try await handle(query).answer(as: AlikeAnswer.self).results[0]
    }
}
