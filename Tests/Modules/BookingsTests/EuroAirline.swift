import CarameloContract
import Testing

@testable import CarameloBookings

/// Runs the tests of a suite for an installation that uses euros and the time zone of Madrid.
struct EuroAirline: SuiteTrait, TestTrait, TestScoping {
    var isRecursive: Bool { true }

    func provideScope(for test: Test, testCase: Test.Case?, performing body: () async throws -> Void) async throws {
        var list = DestinationList(destinations: [])
        (list.currency, list.timeZone) = ("EUR", "Europe/Madrid")
        let installation = Installation()
        installation.adopt(list)
        try await Installation.$current.withValue(installation, operation: body)
    }
}
