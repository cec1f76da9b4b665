import CarameloContract
import Testing

@testable import CarameloAssistant

/// No number in an answer may come from a model.
@Suite("Known numbers") struct KnownNumbersTests {
    private let known = KnownNumbers(
        [
            Fact(
                query: .report(ReportQuery(from: Day("2026-11-09"), to: Day("2026-11-15"))),
                reply: Array(#"{"total_collected": 123456750, "bookings_confirmed": 1200, "expected": 310.4}"#.utf8))
        ], questions: ["¿Más de 500 en la semana pasada? ¿O dos veces?"])

    @Test(arguments: [
        "Del 9 al 15 de noviembre de 2026: 1.234.567,50 pesos, 1.200 reservas.",
        "1,234,567.50 pesos and 1,200 bookings",
        "Más de 500, sí.", "310,4", "310.4.", "Ninguna cifra.", "dos veces",
    ])
    func accepts(text: String) { #expect(known.containsAllNumbers(in: text)) }

    @Test(arguments: [
        "1.234.568 pesos", "1.201 reservas", "12 %", "1.2", "1,20", "tres", "Half of them", "mil", "１２００", "½", "²",
        "500.5", "9.9", "1.234.567,51", "99999999999999999999999",
    ])
    func rejects(text: String) { #expect(!known.containsAllNumbers(in: text)) }

    @Test("numeric ids of any length are recognised without an overflow", arguments: 1...40)
    func ids(length: Int) {
        for digit in ["1", "9"] {
            let id = String(repeating: digit, count: length)
            let question = "Has booking \(id) been confirmed?"
            #expect(KnownNumbers([], questions: [question]).containsAllNumbers(in: "Booking \(id) is confirmed."))
            #expect(!KnownNumbers([], questions: []).containsAllNumbers(in: "Booking \(id) is confirmed."))
        }
    }
}
