import Testing

@testable import CarameloContract

@Suite struct PersonTests {
    private func mayBeOne(_ first: (String, Int), _ second: (String, Int), address: String = "a@example.com") -> Bool {
        let one = Person(name: first.0, age: first.1, email: "A@example.com")
        let other = Person(name: second.0, age: second.1, email: address)
        #expect(one.mayBe(other) == other.mayBe(one))
        return one.mayBe(other)
    }

    @Test(arguments: [
        "ANA GOMEZ RUIZ", "Anna Gómez Ruiz", "Ana Gómez Riuz", "Ana Gómez", "Gómez Ruiz, Ana", "A. Gómez Ruiz",
        "AnaGómez Ruis", "Ana María Gomes-Ruis",
    ])
    func correctedNames(name: String) {
        #expect(mayBeOne(("Ana Gómez Ruiz", 34), (name, 35), address: "b@example.com"))
    }

    @Test(arguments: [
        ("Ana Gómez", "Eva Gómez"), ("Luis Gómez", "Lucas Gómez"), ("Ana Gil Gil", "Ana Gil Paz"),
        ("Guest 11", "Guest 12"),
    ])
    func otherNames(first: String, second: String) { #expect(!mayBeOne((first, 9), (second, 9))) }

    @Test func aLetterOfAShortOrNonLatinName() {
        #expect(mayBeOne(("Li Na", 9), ("Lu Na", 9)) && mayBeOne(("Иван Петров", 9), ("Иван Питров", 9)))
    }

    @Test(arguments: [(42, true), (27, true), (26, false), (14, true), (12, false), (70, false)])
    func ages(age: Int, isCorrection: Bool) {
        #expect(mayBeOne(("Iván Ruiz", 41), ("Iván Ruiz", age)) == isCorrection)
        #expect(mayBeOne(("Iván Ruiz", 41), ("Iván Ruiz", age), address: "b@example.com") == (age == 42))
    }
}
