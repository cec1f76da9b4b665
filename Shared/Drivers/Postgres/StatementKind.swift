/// The kind of a statement, for metrics.
enum StatementKind {
    private static let verbs: Set<Substring> = [
        "SELECT", "INSERT", "UPDATE", "DELETE", "BEGIN", "COMMIT", "ROLLBACK", "CREATE", "ALTER",
    ]

    /// The first verb outside of parentheses, which skips those of a WITH clause. `OTHER` if none is known.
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
