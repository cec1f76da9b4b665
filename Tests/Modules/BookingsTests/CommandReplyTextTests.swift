import CarameloContract
import Testing

@testable import CarameloBookings

@Suite("The text of a command's reply")
struct CommandReplyTextTests {
    @Test("mentions repeated commands and ignored fields")
    func remarks() {
        #expect(CommandReply.done.remarks.isEmpty)
        #expect(CommandReply.repeated.remarks.first?.contains("had already taken effect") == true)
        var ignoring = CommandReply.done
        ignoring.ignored = ["email", "phone"]
        #expect(ignoring.remarks == ["These fields had no effect: email, phone."])
        #expect(CommandReply.erased.reason.hasPrefix("The passenger's data was erased"))
        #expect(CommandReply.failed(.seatsBelowTaken, "5 seats are taken").reason.hasSuffix(": 5 seats are taken"))
    }
}
