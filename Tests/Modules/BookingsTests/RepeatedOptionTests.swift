import ArgumentParser
import CarameloCommandLine
import Testing

@testable import CarameloBookings

@Suite("Repeated options")
struct RepeatedOptionTests {
    private static let request = "request --age 30 --email a@example.com"

    private func parse(_ line: String) throws -> any ParsableCommand {
        try Bookings.parseAsRoot(line.split(separator: " ").map(String.init))
    }

    @Test(
        "a selection that takes one value refuses a second value, but not the same value again",
        arguments: [
            "trip move 1 --to", "trip exchange 1 --to", "change 1 --flight", "changes --flight", "quote --flight",
            "quote --destination", "changes --destination", "flight list --origin", "flight list --destination",
            "flight list --from", "flight list --to", "sales --destination", "report --destination",
            "forecast --destination", "comments --destination", "comments --sentiment", "comment --file",
            "list --status", "\(request) --flight A --name", "\(request) --name Ana --destination",
            "\(request) --name Ana --flight A --hold", "\(request) --json --flight A --name",
            "\(request) --json --name Ana --destination",
        ])
    func selection(line: String) throws {
        let option = try #require(line.split(separator: " ").last)
        _ = try parse("\(line) pending \(option) pending")
        _ = try parse("\(line) confirmed")
        let error = try #require(throws: (any Error).self) { try parse("\(line) pending \(option)=confirmed") }
        #expect(Bookings.message(for: error).contains("takes only one"))
        #expect(Bookings.exitCode(for: error) == .validationFailure)
    }

    @Test("the last value of a setting wins")
    func settings() throws {
        let status = try #require(try parse("status 1 --timeout 5 --url a --timeout 9 --url b") as? Status)
        #expect(status.broker.options.timeout == 9 && status.broker.options.url == "b")
    }
}
