/// The values of one row, by field.
struct ImportValues: Sendable, Equatable {
    private var values = [FieldValue?](repeating: nil, count: ImportField.allCases.count)

    subscript(field: ImportField) -> FieldValue? {
        get { values[field.rawValue] }
        set { values[field.rawValue] = newValue }
    }

    /// The value of a field as a string; empty if the field has no value.
    func text(_ field: ImportField) -> String {
        switch self[field] {
        case .text(let text): text
        case .number(let number): String(number)
        case .flag(let flag): String(flag)
        case .other, nil: ""
        }
    }

    /// The flight id, if the row seems to have a date of birth. The age is then calculated for the day of departure.
    var flightForAge: String? {
        guard case .text(let age) = self[.passengerAge], age.utf8.count > 4 else { return nil }
        let flight = text(.flightID).cleaned
        return flight.isEmpty || flight.isPlaceholder ? nil : flight
    }
}

extension String {
    /// Whether the text is a placeholder for a missing value. `Null` is not a placeholder, because it is a surname.
    var isPlaceholder: Bool {
        utf8.count <= 4 && ["NULL", "null", "\\N", "N/A", "n/a", "N.A.", "-", "--", "—", "None"].contains(self)
    }

    /// Whether the text is an error that a spreadsheet shows instead of a value, in English or Spanish.
    var isSpreadsheetError: Bool {
        guard first == "#" else { return false }
        let word = dropFirst().filter { !"!?¡¿".contains($0) }
        // A spreadsheet shows `####` if a column is too narrow.
        let isOnlyHashes = word.allSatisfy { $0 == "#" } && !word.isEmpty
        return isOnlyHashes || Self.spreadsheetErrors.contains(word)
    }

    private static let spreadsheetErrors: Set<String> = [
        "N/A", "N/D", "REF", "NAME", "NOMBRE", "VALUE", "VALOR", "DIV/0", "NUM", "NULL", "NULO", "SPILL",
        "DESBORDAMIENTO", "CALC", "CALCULO", "GETTING_DATA", "FIELD", "CAMPO", "BLOCKED", "BLOQUEADO", "CONNECT",
        "CONECTAR", "UNKNOWN",
    ]
}
