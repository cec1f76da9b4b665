import CarameloSupport
import Foundation
import Testing

@testable import CarameloContract

/// Compares the tables of fields with their types and the published examples.
@Suite struct TableTests {
    private static let folder = projectFile("Shared/AsyncAPI")

    /// The routes whose type has a table of exactly their fields. The operations on dead letters use only a part of
    /// their type, and `query.quote` validates more fields than it keeps.
    private static let keys = RouteTable.all
        .filter { $0.type is any FieldTable.Type && $0.type != LetterQuestion.self }
        .map(\.key)
        .filter { $0 != RoutingKey.queryQuote }

    @Test("a table has the fields of its type, and round-trips the examples", arguments: keys)
    func agrees(message: String) throws {
        let type: any FieldTable.Type = try #require(RouteTable.find(message)?.route.type as? any FieldTable.Type)
        try check(type, schemaName(of: message))
    }

    /// The route's type is ``ReceivedRequest``, which has no table because it also holds invalid requests.
    @Test("the table of booking.request has the fields of its type, and round-trips the examples")
    func request() throws {
        try check(BookingRequest.self, RoutingKey.bookingRequest)
    }

    private func check<Message: FieldTable>(_ type: Message.Type, _ message: String) throws {
        let names = Message.fieldNames
        // Two commands store their fields in a BookingChange and a FlightSchedule, whose tables are checked here.
        let properties = Mirror(reflecting: Message()).children.filter { $0.label != "problems" }
        if type != TripChange.self, type != FlightReschedule.self { #expect(names.count == properties.count) }
        let examples = try FileManager.default.contentsOfDirectory(atPath: Self.folder.path + "/examples")
            .filter { $0.hasPrefix(message + ".") && !$0.contains(".answer.") }
        #expect(examples.count >= 2)
        for example in examples {
            var fields = Fields(try read("examples/\(example)"))
            let first = Message(&fields)
            var again = try Fields.of(JSON.encode(first))
            #expect(fields.problems == [] && JSON.encode(Message(&again)) == JSON.encode(first), "\(example)")
        }
    }

    private func read(_ file: String) throws -> JSON.Object {
        try JSON.object(Array(try Data(contentsOf: Self.folder.appending(path: file))))
    }
}
