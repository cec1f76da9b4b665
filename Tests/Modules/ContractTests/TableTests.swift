import CarameloSupport
import Foundation
import Testing

@testable import CarameloContract

/// Compares the tables of fields with the published contract.
@Suite struct TableTests {
    private static let folder = projectFile("Shared/AsyncAPI")

    private static let tables: [String: any FieldTable.Type] = [
        "booking.request": BookingRequest.self, "booking.change": BookingChange.self,
        "booking.comment": BookingComment.self, "booking.group_cancel": GroupCancel.self,
        "customer.forget": CustomerForget.self, "destination.set": DestinationSet.self,
        "flight.cancel": FlightCancel.self, "flight.schedule": FlightSchedule.self, "query.advice": AdviceQuery.self,
        "query.ask": AskQuery.self, "query.booking": BookingQuery.self, "query.bookings": BookingsQuery.self,
        "query.changes": ChangesQuery.self, "query.comments": CommentsQuery.self, "query.customer": CustomerQuery.self,
        "query.destination": DestinationQuery.self, "query.destinations": DestinationsQuery.self,
        "query.flight": FlightQuery.self, "query.flights": FlightsQuery.self, "query.forecast": ForecastQuery.self,
        "query.passengers": PassengersQuery.self, "query.report": ReportQuery.self, "query.settled": SettledQuery.self,
        "booking.resend": BookingResend.self, "query.find": FindQuery.self, "query.history": HistoryQuery.self,
    ]

    @Test("a table has the fields of its schema and of its type, and writes what it has read", arguments: tables.keys)
    func agrees(message: String) throws {
        let type: any FieldTable.Type = try #require(Self.tables[message])
        try check(type, message)
    }

    private func check<Message: FieldTable>(_ type: Message.Type, _ message: String) throws {
        let names = Message.fields.flatMap { $0.name == "from" ? ["from", "to"] : [$0.name] }
        let published = try #require(try read("schemas/\(message).json")["properties"]?.object?.names)
        #expect(Set(names + (names.contains("preview") ? ["dry_run"] : [])) == Set(published))
        #expect(names.count == Mirror(reflecting: Message()).children.count)
        let examples = try FileManager.default.contentsOfDirectory(atPath: Self.folder.path + "/examples")
            .filter { $0.hasPrefix(message + ".") && !$0.contains(".answer.") }
        #expect(examples.count >= 2)
        for example in examples {
            var fields = Fields(try read("examples/\(example)"))
            let first = Message(&fields)
            var again = try Fields.of(JSON.encode(first))
            #expect(fields.problems == [] && Message(&again) == first, "\(example)")
        }
    }

    private func read(_ file: String) throws -> JSON.Object {
        try JSON.object(Array(try Data(contentsOf: Self.folder.appending(path: file))))
    }
}
