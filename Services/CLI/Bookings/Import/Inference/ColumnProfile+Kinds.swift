import CarameloCommandLine

/// Classifies a column by its values.
extension ColumnProfile {
    /// Regions whose names could be mistaken for a status.
    private static let oddRegions: Set<String> = [
        "colorado", "nevada", "florida", "wyoming", "vichada", "merida", "granada", "bajacalifornia",
        "bajacaliforniasur",
    ]

    private static let statusCodes: Set<String> = ["HK", "HL", "HX", "KK", "RQ", "UC", "UN", "WL", "XX", "NO", "SI"]

    /// Whether the column's values are plausible for a role.
    func fits(_ role: ColumnRole) -> Bool {
        switch role {
        case .field(.passengerName, _), .field(.destination, _), .field(.text, _):
            mostly { $0.contains(where: \.isLetter) && !$0.contains("@") && $0.flag == nil }
        case .field(.passengerAge, _): mostly { $0.count(of: .age) != nil || ImportDate($0) != nil }
        case .field(.email, _): mostly { $0.contains("@") }
        case .field(.hasPet, _), .field(.hasPromotion, _): mostly { $0.flag != nil }
        case .field(.flightID, _): mostly { $0.contains(where: \.isNumber) && ImportDate($0) == nil }
        case .field(.rating, _): mostly { $0.first?.isNumber == true }
        case .field(let field, _) where field.kind == .time: mostly { ImportDate($0) != nil }
        case .field(let field, _) where field.isAmount: mostly { $0.isAmount }
        case .quantity: values.contains { $0.count(of: .passengers) != nil }
        case .currency: mostly { !$0.contains(where: \.isNumber) }
        case .field, .status, .cancelled, .ignored: true
        }
    }

    /// Whether any value is something other than "no" or zero.
    var hasAffirmativeValue: Bool { values.contains { !$0.isNoOrZero } }

    /// Whether a column called `Estado` or `State` contains regions instead of statuses.
    /// - Parameter isInAddress: whether the column seems to be part of an address.
    func hasRegions(isInAddress: Bool) -> Bool {
        let others = values.filter { !Self.oddRegions.contains($0.folded) }
        // Accept state codes such as `TX` and `OK`, but not airline status codes such as `HK` and `XX`.
        let isCodes = !others.isEmpty && others.allSatisfy { $0.count == 2 && $0.allSatisfy(\.isUppercase) }
        if isCodes {
            if isInAddress { return true }
            return !others.contains(where: Self.statusCodes.contains) && others != ["OK"]
        }
        guard others.allSatisfy({ StatusWord($0) == .unknown && $0.flag == nil }) else { return false }
        if isInAddress { return true }
        let looksLikeNames = others.allSatisfy { value in
            let words = value.words
            return value.count > 3 && !value.contains { $0.isNumber || $0 == "_" }
                && !words.contains { ["no", "not", "sin", "por", "en", "on", "in", "to"].contains($0) }
        }
        guard looksLikeNames else { return false }
        // Most statuses are participles, and few names of regions are.
        let participles = others.count { $0.words.contains(where: StatusWord.isParticiple) }
        return participles * 4 <= others.count
    }

    /// The first values, quoted, as examples for a message.
    func examples(_ count: Int = 3) -> String {
        let shown = values.prefix(count).map { $0.cut(to: 30).shown }.joined(separator: ", ")
        return shown + (values.count > count ? ", …" : "")
    }
}

extension String {
    /// What a number in a cell counts.
    enum Counted { case age, passengers }

    private static let numberWords = [
        ["uno", "una", "un", "one"], ["dos", "two"], ["tres", "three"], ["cuatro", "four"], ["cinco", "five"],
        ["seis", "six"],
    ]

    /// Parses a number below 1,000, such as `3` or `3.00`. A number of passengers may also be written as `2 adultos`,
    /// `x2` or `dos`.
    func count(of counted: Counted) -> Double? {
        if let number = Double(replacing(",", with: ".")) { return abs(number) < 1_000 ? number : nil }
        guard counted == .passengers else { return nil }
        let parts = lowercased().split { " +,x".contains($0) }
        if let index = Self.numberWords.firstIndex(where: { $0.contains(words.first ?? "") }) {
            return Double(index + 1)
        }
        // Several numbers are added, as in `1 adulto + 1 niño`.
        let numbers = parts.compactMap { $0.count <= 3 ? Int($0) : nil }
        let beginsWithNumber = parts.first.flatMap { Int($0) } != nil
        return beginsWithNumber && !numbers.isEmpty ? Double(numbers.reduce(0, +)) : nil
    }

    /// The text as a Boolean; nil if it is not a word for yes or no.
    var flag: Bool? {
        switch lowercased() {
        case "true", "t", "1", "1.0", "yes", "y", "sí", "si", "s", "verdadero", "x": true
        case "false", "f", "0", "0.0", "no", "n", "falso": false
        default: nil
        }
    }

    /// Whether the text means "no", "none" or zero.
    var isNoOrZero: Bool {
        if flag == false || ["ninguno", "ninguna", "none", "noaplica"].contains(folded) { return true }
        return contains("0") && allSatisfy { "0., %".contains($0) || $0.isCurrencySymbol }
    }

    /// Whether the text looks like a number, with or without a currency.
    fileprivate var isAmount: Bool {
        contains(where: \.isNumber) && count(where: \.isLetter) <= 3 && ImportDate(self) == nil
    }

    /// Whether the text has the usual form of a flight id: a flight number and a date, as in `CM1-2027-01-15`.
    var looksLikeFlight: Bool {
        let code = prefix { $0.isUppercase || $0.isNumber }
        guard (3...7).contains(code.count), code.prefix(2).contains(where: \.isLetter), code.last?.isNumber == true
        else { return false }
        return ImportDate(String(dropFirst(code.count + 1))) != nil
    }
}
