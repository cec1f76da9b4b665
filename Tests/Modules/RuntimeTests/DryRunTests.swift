import CarameloContract
import CarameloSupport
import Foundation
import Testing

@testable import CarameloRuntime

@Suite("The rule for dry runs")
struct DryRunTests {
    private let routes = RouteTable.routes
    private static let flags = [
        #""preview": true"#, #""dry_run": true"#, #""DRY-RUN": true"#, #""dry\u005frun": true"#,
        #""preview": false, "dryRun": true"#, #""preview": false, "Preview": true"#,
        #""dry_run": true, "dry_run": false"#,
    ]

    @Test("every command has a preview, or refuses a dry run", arguments: ["preview", "dry_run"])
    func everyCommand(name: String) throws {
        let folder = projectFile("Shared/AsyncAPI/examples")
        let files = try FileManager.default.contentsOfDirectory(atPath: folder.path).filter { !$0.contains(".answer.") }
        var previews: Set<String> = []
        for route in RouteTable.all where route.kind == .command && !route.senders.isEmpty {
            let examples = files.filter { $0.hasPrefix(route.key + ".") }
            #expect(!examples.isEmpty, "\(route.key)")
            for example in examples {
                var draft = try JSON.Draft(Array(try Data(contentsOf: folder.appending(path: example))))
                draft.set(name, to: Array("true".utf8))
                if route.problems(draft.body).map(\.field) != [name] { previews.insert(route.key) }
            }
        }
        #expect(previews == ["customer.forget", "flight.cancel", "dead-letter.edit", "dead-letter.replay"])
    }

    @Test("any spelling of the flag requests a preview if its value is true", arguments: flags)
    func previews(flag: String) throws {
        let erasure = try routes.customerForget.received(#"{"email": "a@b", \#(flag)}"#)
        #expect(erasure.message.preview == true)
        #expect(try routes.flightCancel.received(#"{"flight_id": "F", \#(flag)}"#).message.preview == true)
        let packed = #"{"pattern": "replay", "data": {"status": "open", \#(flag)}}"#
        #expect(try RouteTable.route(of: .replay).received(packed).message.dryRun == true)
    }

    @Test(
        "a value that may mean true is refused, in any packaging",
        arguments: flags + [#""preview": 1"#, #""preview": "true""#, #""dryRun": ["All"]"#])
    func refusals(flag: String) throws {
        let plain = #"{"request_id": "a", \#(flag)}"#
        for text in [plain, #"{"specversion": "1.0", "type": "x", "data": \#(plain)}"#] {
            #expect(try routes.bookingRequest.refusal(Array(text.utf8))?.answer().code == .invalidRequest)
        }
        let group = #"{"group_id": "g", "Requests": [{"request_id": "b"}, \#(plain)]}"#
        let problem = try routes.bookingGroup.refusal(Array(group.utf8))?.answer().problems?.first
        #expect(problem?.field.hasPrefix("requests[1].") == true)
        let edit = #"{"id": "0123456789abcdef", "body": "{}", \#(flag)}"#
        #expect(try RouteTable.route(of: .edit).refusal(Array(edit.utf8))?.answer().code == .invalidRequest)
    }

    @Test("a value that can't mean true is ignored", arguments: ["false", "null", "0", #""False""#, #""0""#, #""""#])
    func off(value: String) throws {
        let cancel = try routes.bookingCancel.received(#"{"request_id": "a", "preview": \#(value)}"#)
        #expect(cancel.message == BookingCancel(requestID: "a"))
    }
}
