import CarameloAMQP
import CarameloContract
import CarameloSupport
import Testing

@Suite("Destinations for tests", .enabled(if: TestEnvironment.hasDatabases, "\(TestEnvironment.databaseHint)"))
struct TestDestinationTests {
    private static let name = "caramelo-test-1 Isla"

    /// Runs `body` with a destination for tests, which has a flight and a booking with a comment.
    private func withTestDestination(_ body: (Intake) async throws -> Void) async throws {
        try await Intake.with { intake in
            let destination = DestinationSet(destination: Self.name, baseFare: 100, tax: 0, petTax: 0)
            try await intake.handle(SampleMessage("destination.set", JSON.encode(destination)))
            try await intake.schedule("T", to: Self.name, seats: 1)
            try await intake.schedule("F", seats: 1)
            var request = SampleRequest(flight: "T")
            request.destination = Self.name
            try await intake.handle(request.command("booking.comment", #""text": "Terrible.""#))
            try await intake.book(request)
            #expect(try await intake.inboxReplies() == [.done])
            try await body(intake)
        }
    }

    @Test("are listed only on request")
    func list() async throws {
        try await withTestDestination { intake throws in
            func isListed(_ body: String) async throws -> Bool {
                let query = SampleMessage("query.destinations", body)
                let list = try await intake.handle(query).answer(as: DestinationList.self)
                #expect(list.destinations.contains { $0.destination == "San Andrés" })
                return list.destinations.contains { $0.destination == Self.name }
            }
            #expect(try await isListed("{}") == false)
            #expect(try await isListed(#"{"after": ""}"#) == false)
            #expect(try await isListed(#"{"include_tests": true}"#))
            #expect(try await isListed(#"{"after": "", "include_tests": true}"#))
        }
    }

    @Test("have flights and comments that only a query for that destination finds")
    func flightsAndComments() async throws {
        try await withTestDestination { intake throws in
            let named = #"{"destination": "\#(Self.name)"}"#
            let dates = #"{"from": "2099-12-30", "to": "2100-01-02"}"#
            #expect(try await intake.ask("query.flights", dates, as: FlightList.self).flights.map(\.flightID) == ["F"])
            #expect(try await intake.ask("query.flights", named, as: FlightList.self).flights.map(\.flightID) == ["T"])
            #expect(try await intake.ask("query.comments", "{}", as: CommentList.self).comments.isEmpty)
            #expect(try await intake.ask("query.comments", named, as: CommentList.self).comments.count == 1)
            #expect(try await intake.ask("query.opinions", "{}", as: OpinionAnswer.self).comments == nil)
        }
    }
}
