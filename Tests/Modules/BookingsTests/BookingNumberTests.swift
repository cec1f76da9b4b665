import ArgumentParser
import CarameloCommandLine
import CarameloContract
import Testing

@testable import CarameloBookings

@Suite("Digits as the name of a booking")
struct BookingNumberTests {
    @Test("digits are a usage error for a command that does not ask", arguments: ["1042", "0042", "Booking 1042."])
    func digits(text: String) {
        let problem = #expect(throws: TripProblem.self) {
            try BookingNumber.refuseDigits(text, kinds: BookingName.Kind.allValueStrings)
        }
        #expect(problem?.status == .validationFailure)
        #expect(problem?.reply.detail?.contains("--by number or --by request") == true)
    }

    @Test("any other id needs no option", arguments: ["order-1042", "1042.1", "1042a", "-1", ""])
    func ids(text: String) {
        #expect(!BookingNumber.isDigits(text))
    }
}
