import CarameloContract
import CarameloLanguages
import Testing

@testable import CarameloAssistant

@Suite("An airline in euros with two time zones") struct CurrencyTests {
    private let sample: Sample

    init() throws { sample = try Sample(destinations: ["Madrid", "Tenerife"], currency: "EUR") }

    private let quote = """
        {"destination": "Madrid", "base_fare": 120000, "discount": 0, "tax": 990, "pet_tax": 0, "total_price": 120990,
         "currency": "EUR"}
        """

    private let flight = """
        {"flight_id": "IS1", "destination": "Madrid", "origin": "Tenerife", "origin_time_zone": "Atlantic/Canary",
         "departs_at": "2027-03-28T22:30:00Z", "seats": 9, "seats_taken": 1}
        """

    @Test func amountsHaveTheCurrencyAndCents() throws {
        let english = try sample.answer("How much is a flight to Madrid?", quote)
        #expect(english.text == "A journey to Madrid costs EUR 1,209.90 in all: fare EUR 1,200.00, taxes EUR 9.90.")
        #expect(try sample.answer("¿Cuánto cuesta ir a Madrid?", quote).text.contains("EUR 1.209,90"))
        let known = KnownNumbers(english.facts, questions: [])
        #expect(known.containsAllNumbers(in: "€1,209.90, of which 9,90 € are taxes"))
        #expect(
            !known.containsAllNumbers(in: "EUR 1,210") && !known.containsAllNumbers(in: "EUR 9.09")
                && !known.containsAllNumbers(in: "EUR 990"))
    }

    @Test(arguments: [
        "price to Madrid in euros", "price in EUR to Madrid", "price to Madrid in eur", "price to Madrid in €",
        "price to Madrid (EUR)", "price to Madrid, €?", "¿Cuánto cuesta en euros ir a Madrid?",
    ])
    func ownCurrencyIsUnderstood(question: String) {
        #expect(sample.interpret([question]).request == .price(Request.Price(places: ["Madrid"])))
    }

    @Test func prepositionMayBelongToAPhrase() throws {
        let plain = try #require(sample.interpret(["How much did we take in?"]).request)
        #expect(sample.interpret(["How much did we take in euros?"]).request == plain)
    }

    @Test(
        arguments: [
            "pesos", "COP", "$", "dollars", "dólares", "USD", "£", "pounds", "libras", "soles", "reales", "yen",
        ],
        ["price to Madrid in", "precio a Madrid en", "ventas en", "How much did we take in"])
    func otherCurrencyIsRefused(name: String, start: String) {
        let interpretation = sample.interpret(["\(start) \(name)"])
        #expect(interpretation.request == nil)
        #expect(Topic.allCases.compactMap(interpretation.request(as:)).isEmpty)
        #expect(sample.interpret(["price to Madrid", "and in \(name)?"]).request == nil)
    }

    @Test(arguments: ["price to Madrid for 5 €", "price to Madrid in € 5", "How many euros did we sell?"])
    func amountsInAQuestionAreNotSkipped(question: String) { #expect(sample.interpret([question]).request == nil) }

    @Test func pesosAreUnderstoodOnlyWithPesos() throws {
        let colombian = try Sample()
        #expect(colombian.interpret(["precio a Cali en pesos"]).request != nil)
        #expect(colombian.interpret(["precio a Cali en euros"]).request == nil)
    }

    @Test(arguments: [
        ("89.90 euros", false), ("EUR 89.90", false), ("$89.90", true), ("89,90 pesos.", true), ("COP 1", true),
    ])
    func relabelledWordingIsRecognised(text: String, isRelabelled: Bool) {
        #expect(Word.of(text).contains(where: CurrencyNames(Currency(known: "EUR")).namesAnother) == isRelabelled)
    }

    @Test func departuresAreInTheZoneOfTheOrigin() throws {
        let expected = "28 March 2027 at 23:30 (UTC+1)"
        #expect(try sample.answer("When does flight IS1 leave?", flight, offset: 7_200).text.contains(expected))
        let list = try sample.answer("next flights to Madrid", "{\"flights\": [\(flight)]}", offset: 7_200)
        #expect(list.text.contains(expected))
    }

    @Test(arguments: [["Madrid"], []], [Language.english, .spanish])
    func suggestionsNameOnlyRegisteredPlaces(destinations: [String], language: Language) throws {
        let suggestions = try Sample(destinations: destinations, currency: "EUR").refusal(["xyzzy"], language)
            .suggestions
        #expect(suggestions.count == 2 + destinations.count)
        #expect(suggestions.count { $0.contains("Madrid") } == destinations.count)
        #expect(!suggestions.contains { Sample.destinations.contains(where: $0.contains) })
    }

    @Test func noDestination() throws {
        let empty = try Sample(destinations: [], currency: "EUR")
        let answer = try empty.answer("Where do you fly to?", #"{"destinations": [], "currency": "EUR"}"#)
        #expect(answer.text == "There are no destinations yet.")
    }
}
