import CarameloContract
import Testing

@testable import CarameloBookings

/// Runs the tests of a suite as if an installation in Madrid had answered that it sells in euros.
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
