import CarameloPostgres

/// The address of `customer.forget`. Addresses are compared in lower case, and then by bytes.
///
/// PostgreSQL's `lower` depends on the database's locale. So SQL only selects candidates, and ``matches(_:)`` decides.
struct ErasedAddress {
    /// The address in lower case.
    let key: String
    private let keyParameter: PostgresBinding
    private let pattern: PostgresBinding

    init(_ email: String) {
        key = email.lowercased()
        keyParameter = PostgresBinding(.text(key))
        pattern = PostgresBinding(.text(Self.pattern(for: key)))
    }

    func matches(_ email: String?) -> Bool { email?.lowercased().utf8.elementsEqual(key.utf8) ?? false }

    /// A condition that holds for every spelling of the address, and for few other texts.
    func mayMatch(_ text: PostgresStatement) -> PostgresStatement {
        let lower: PostgresStatement = "lower((\(text)) COLLATE \"C\")"
        return """
            CASE WHEN \(lower) LIKE \(pattern)::text THEN \(lower) = \(keyParameter)::text OR \(lower) ~ '[^ -~]'
                ELSE false END
            """
    }

    /// For LIKE: `%` stands for whatever may be the lower case of a letter outside ASCII. That includes k (of the
    /// Kelvin sign) and i (of İ), and covers the characters that LIKE would interpret.
    private static func pattern(for key: String) -> String {
        var pattern = ""
        for scalar in key.unicodeScalars {
            if scalar.isASCII, !"ki%_\\".unicodeScalars.contains(scalar) {
                pattern.unicodeScalars.append(scalar)
            } else if !pattern.hasSuffix("%") {
                pattern += "%"
            }
        }
        return pattern
    }
}
