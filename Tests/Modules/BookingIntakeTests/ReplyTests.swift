import CarameloAMQP
import CarameloContract
import CarameloRuntime
import CarameloSupport
import Testing

@testable import CarameloBookingIntake

@Suite("What replies tell a sender", .enabled(if: TestEnvironment.hasDatabases, "\(TestEnvironment.databaseHint)"))
struct ReplyTests {
    private func group(of count: Int, _ fields: String) -> String {
        let requests = (1...count).map { #"{"request_id": "\#(String(repeating: "r", count: 60))\#($0)", \#(fields)}"# }
        return #"{"group_id": "g", "requests": [\#(requests.joined(separator: ","))]}"#
    }

    @Test("a group's and an exchange's reply have each member's problems")
    func problems() async throws {
        try await Intake.with { intake in
            let fields =
                #""passenger_name": "Ana", "passenger_age": "30", "email": "a@example.com", "destination": "Cali""#
            let reply = try await intake.ask("booking.group", group(of: 1, fields), as: GroupAnswer.self)
            #expect(reply.bookings.map { $0.problems?.map(\.field) } == [["passenger_age"]])
        }
        try await Intake.with { intake in
            try await intake.bookFamily()
            let valid = String(decoding: Family.exchange(Family.homeward, to: "back").message.body, as: UTF8.self)
            let exchange = SampleMessage("trip.exchange.tests", valid.replacing(#""teo""#, with: "7"))
            #expect(
                try await intake.exchange(exchange).bookings.map { $0.problems?.map(\.field) } == [
                    nil, ["passenger_name"],
                ])
        }
    }

    @Test("the problems of the largest group fit a message")
    func manyProblems() async throws {
        try await Intake.with { intake in
            let names = [
                "passenger_name", "passenger_age", "email", "destination", "has_pet", "has_promotion", "flight_id",
                "expires_at", "expected_total", "hold_id",
            ]
            let body = group(of: 50, names.map { #""\#($0)": []"# }.joined(separator: ","))
            let reply = try await intake.ask("booking.group", body, as: GroupAnswer.self)
            #expect(reply.bookings.count == 50 && reply.bookings[0].problems?.count ?? 0 > 5)
            #expect(JSON.encode(reply).count <= Contract.maximumBodySize)
        }
    }

    @Test("flights out of order stay visible in the trip and in the flights' lists")
    func outOfOrder() async throws {
        try await Intake.with { intake in
            func conflicts() async throws -> [FlightConflict]? {
                try await intake.ask("query.trip", #"{"group_id": "g"}"#, as: TripBookings.self).outOfOrder
            }
            func affectedPassengers(_ flight: String) async throws -> [String] {
                let query = #"{"flight_id": "\#(flight)", "out_of_order": true}"#
                return try await intake.ask("query.passengers", query, as: PassengerList.self).passengers
                    .map(\.requestID)
            }
            try await intake.bookFamily()
            #expect(try await conflicts() == nil)
            #expect(try await affectedPassengers("out") == [])
            try await intake.offer("late", day: 25)
            #expect(try await intake.ask("flight.cancel", #"{"flight_id": "out", "move_to": "late"}"#).ok)
            #expect(try await conflicts() == [FlightConflict(earlier: "late", later: "back")])
            for flight in ["out", "late"] { #expect(try await affectedPassengers(flight) == Family.outward) }
            #expect(try await affectedPassengers("back") == Family.homeward)

            try await intake.offer("back", day: 28)
            #expect(try await conflicts() == nil)
            #expect(try await affectedPassengers("out") == [])
        }
    }

    @Test("the history and the ledger name the clerk who made an exchange, except to the publisher")
    func author() async throws {
        try await Intake.with { intake in
            try await intake.bookFamily()
            try await intake.offer("later", day: 22)
            var exchange = SampleMessage("trip.exchange", Family.exchange(["ana-back"], to: "later").message.body)
            exchange.message.appID = "clerk"
            try await intake.exchange(exchange)
            let clerk = "clerk (unverified)"
            for (suffix, author) in [("", clerk), (".tests", nil)] {
                let history = try await intake.ask(
                    "query.history" + suffix, #"{"request_id": "ana-back2"}"#, as: BookingHistory.self)
                #expect(history.steps.first?.by == author)
                let ledger = try await intake.ask("query.sales" + suffix, "{}", as: SalesList.self)
                #expect(ledger.sales.map(\.by) == Array(repeating: "tests", count: 4) + [author, author])
            }
        }
    }
}
