import CarameloLanguages
import Testing

@testable import CarameloAssistant

@Suite("The command that a refusal names") struct ReferralTests {
    private static let byTravel = "bookings sales --departs-from DATE --departs-to DATE --by route"
    private static let byRoute = "bookings sales --from DATE --to DATE --by route"
    private static let byPublisher = "bookings sales --from DATE --to DATE --by publisher"
    private static let examples: [(question: String, command: String?)] = [
        ("What was the load factor in October?", byTravel), ("¿Cuál fue la ocupación de cada ruta?", byTravel),
        ("How many passengers flew from Cali?", byTravel), ("¿Cuántos pasajeros han volado este año?", byTravel),
        ("How many passengers did we carry last month?", byTravel), ("How many pets flew with us this year?", byTravel),
        ("¿Cuántas reservas hay para diciembre?", byTravel), ("Which flights are the emptiest?", byTravel),
        ("revenue by route", byRoute), ("¿Cuál es la ruta más vendida?", byRoute),
        ("How much did we sell from Bogotá to Cali in October?", byRoute),
        ("Which agency sold most in October?", byPublisher), ("ventas por agencia", byPublisher),
        ("How much did we collect in pet fees in October?", "bookings sales --from DATE --to DATE --output sales.xlsx"),
        ("How much is a flight to Cali tomorrow?", "bookings flight list"),
        ("Who are the passengers of flight CM101?", "bookings flight passengers"),
        ("¿De qué se quejan los clientes?", "bookings comments"),
        ("please cancel booking AB-991", "bookings cancel"), ("Book a flight to Cali", "bookings request"),
        ("How much is a hotel in Cali tomorrow?", nil), ("What's the weather like in Bogotá?", nil),
        ("Cancel flight BOG12", nil),
    ]

    @Test(arguments: examples)
    func command(question: String, command: String?) throws {
        let sample = try Sample()
        try #require(sample.interpret([question]).request == nil)
        let detail = sample.refusal([question], .english).detail
        #expect(detail.split(separator: "`").dropFirst().first.map(String.init) == command, "\(detail)")
    }
}
