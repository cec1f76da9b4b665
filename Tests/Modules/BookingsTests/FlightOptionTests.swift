import ArgumentParser
import CarameloContract
import Testing

@testable import CarameloBookings

@Suite("The options of flight schedule")
struct FlightOptionTests {
    @Test("each amount of a flight can be set or removed, but not both", arguments: FlightAmount.all)
    func amounts(amount: FlightAmount) throws {
        let name = String(amount.name.map { $0 == "_" ? "-" : $0 })
        let given = try FlightDetails.parse(["--\(name)", "7"]).amounts.filter { $0.typed != nil }
        #expect(given.map(\.amount) == [amount])
        #expect(try FlightDetails.parse(["--remove", name]).remove == given.map(\.name))
        #expect(throws: (any Error).self) { try FlightDetails.parse(["--\(name)", "7", "--remove", name]) }
    }
}
