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
        "AnaGómez Ruis", "Ana María Gomes-Ruis", "GOMEZ/ANA", "GOMEZRUIZ/ANA MRS", "Gómez,Ana",
    ])
    func correctedNames(name: String) {
        #expect(mayBeOne(("Ana Gómez Ruiz", 34), (name, 35), address: "b@example.com"))
    }

    @Test(arguments: [
        ("Ana Gómez", "Eva Gómez"), ("Luis Gómez", "Lucas Gómez"), ("Ana Gil Gil", "Ana Gil Paz"),
        ("Guest 11", "Guest 12"),
    ])
    func otherNames(first: String, second: String) { #expect(!mayBeOne((first, 9), (second, 9))) }

    @Test(arguments: [
        ("Nora Beltrán", "BELTRAN/NORA", true), ("Nora Beltra\u{301}n", "beltran_nora.", true),
        ("Ana de la Cruz", "DELACRUZ ANA", true), ("Ana María Delacruz", "DE LA CRUZ/ANAMARIA", true),
        ("Sean O’Brien", "OBRIEN/SEAN", true), ("Иван Петров", "ПЕТРОВ／ИВАН", true), ("李 娜", "娜・李", true),
        ("?", "?", true), ("?", "!", false), ("Amy Lee", "May Lee", false), ("Guest 12", "Guest 21", false),
        ("Ana Gil", "Ana Gil Gil", false),
    ])
    func sameNames(first: String, second: String, isSame: Bool) {
        let (one, other) = (Person(name: first, age: 9, email: "a@x"), Person(name: second, age: 9, email: "b@x"))
        #expect(one.isSame(as: other) == isSame && other.isSame(as: one) == isSame)
        #expect(!isSame || one.normalName == other.normalName && one.mayBe(other))
        #expect(!one.isSame(as: Person(name: second, age: 10, email: "a@x")))
    }

    @Test func aLetterOfAShortOrNonLatinName() {
        #expect(mayBeOne(("Li Na", 9), ("Lu Na", 9)) && mayBeOne(("Иван Петров", 9), ("Иван Питров", 9)))
    }

    @Test(arguments: [(42, true), (27, true), (26, false), (14, true), (12, false), (70, false)])
    func ages(age: Int, isCorrection: Bool) {
        #expect(mayBeOne(("Iván Ruiz", 41), ("Iván Ruiz", age)) == isCorrection)
        #expect(mayBeOne(("Iván Ruiz", 41), ("Iván Ruiz", age), address: "b@example.com") == (age == 42))
    }
}
