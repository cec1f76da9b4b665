import CarameloContract
import CarameloLanguages

/// The numbers that an answer may contain, which are the numbers in its facts and in the questions. Any other number
/// was invented by the model.
struct KnownNumbers {
    /// The numbers in hundredths, so that they can also be compared with amounts.
    private var values: Set<Int> = []
    /// The numbers as text, since an id may be too long for an `Int`.
    private var tokens: Set<String> = []
    private var questionWords: Set<String> = []

    /// The fields that hold amounts in hundredths. Numbers in objects under these names are amounts, too.
    private static let amounts: Set = [
        "base_fare", "discount", "discounts", "tax", "pet_tax", "taxes", "total_price", "total_collected",
        "tax_collected", "collected", "cost", "amount",
    ]

    init(_ facts: [Fact], questions: [String]) {
        for fact in facts {
            if let object = try? JSON.object(fact.json, limit: .max) { add(object, areAmounts: false) }
        }
        for question in questions {
            addNumbers(of: question)
            questionWords.formUnion(Word.of(question).map(\.folded))
        }
    }

    private mutating func add(_ object: JSON.Object, areAmounts: Bool) {
        for name in object.names {
            let isAmount = areAmounts || Self.amounts.contains(name) || name.hasPrefix("revenue")
            if let value = object[name] { add(value, isAmount: isAmount) }
        }
    }

    private mutating func add(_ value: JSON.Value, isAmount: Bool) {
        if let object = value.object { return add(object, areAmounts: isAmount) }
        if let list = value.array { return list.forEach { add($0, isAmount: isAmount) } }
        if let text = value.string { return addNumbers(of: text) }
        if isAmount, let number = value.integer {
            values.insert(Int(number))
        } else if let number = Currency.cop.read(String(decoding: value.spelling, as: UTF8.self)) {
            values.insert(number)
        }
    }

    /// Adds the numbers in a text, and also each run of digits separately, such as the parts of a date.
    private mutating func addNumbers(of text: String) {
        let digits = text.split { !$0.isASCII || !$0.isNumber }.map(String.init)
        for token in Self.tokens(text) + digits {
            tokens.insert(token)
            if let number = Currency.cop.read(token) { values.insert(number) }
        }
    }

    /// Whether all numbers in a text are known. Non-ASCII digits fail the check, and so do number words that the
    /// question doesn't contain.
    func containsAllNumbers(in text: String) -> Bool {
        let hasOtherDigits = text.unicodeScalars.contains { !$0.isASCII && $0.properties.numericType != nil }
        if hasOtherDigits { return false }
        let words = Set(Word.of(text).map(\.folded))
        if !words.intersection(Self.numberWords).isSubset(of: questionWords) { return false }
        return Self.tokens(text).allSatisfy { token in
            tokens.contains(token) || Currency.cop.read(token).map(values.contains) ?? false
        }
    }

    /// The numbers in a text, including the separators between their digits.
    private static func tokens(_ text: String) -> [String] {
        var tokens: [String] = []
        var token: String = ""
        for character in text + " " {
            if character.isASCII, character.isNumber || (".,".contains(character) && !token.isEmpty) {
                token.append(character)
            } else if !token.isEmpty {
                while token.last == "." || token.last == "," { token.removeLast() }
                tokens.append(token)
                token = ""
            }
        }
        return tokens
    }

    private static let numberWords = Set(
        """
        dos tres cuatro cinco seis siete ocho nueve diez doce trece catorce quince dieciseis diecisiete dieciocho \
        diecinueve veinte veintiuno veintidos veintitres veinticuatro veinticinco treinta cuarenta cincuenta sesenta setenta \
        ochenta noventa cien ciento cientos doscientos trescientos cuatrocientos quinientos seiscientos setecientos \
        ochocientos novecientos mil miles millon millones doble triple mitad tercio docena decena two three four five six \
        seven eight nine ten eleven twelve thirteen fourteen fifteen sixteen seventeen eighteen nineteen twenty thirty forty \
        fifty sixty seventy eighty ninety hundred hundreds thousand thousands million millions billion double twice thrice \
        half third quarter dozen
        """.split(whereSeparator: \.isWhitespace).map(String.init))
}
