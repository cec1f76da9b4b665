/// Classifies statements by their SQL verb, for a metric's label.
enum StatementKind {
    private static let verbs: Set<Substring> = [
        "SELECT", "INSERT", "UPDATE", "DELETE", "BEGIN", "COMMIT", "ROLLBACK", "CREATE", "ALTER",
    ]

    /// Returns the first known verb outside of parentheses, which skips the queries of a WITH clause; `OTHER` if there
    /// is no such verb.
    static func of(_ sql: String) -> String {
        var depth = 0
        var word: Substring = ""
        for index in sql.indices + [sql.endIndex] {
            let character = index < sql.endIndex ? sql[index] : ";"
            if character.isLetter {
                word = word.isEmpty ? sql[index...index] : sql[word.startIndex...index]
                continue
            }
            if depth == 0, verbs.contains(word) { return String(word) }
            if character == "(" { depth += 1 }
            if character == ")" { depth -= 1 }
            word = ""
        }
        return "OTHER"
    }
}
