import CarameloContract
import CarameloPostgres

/// The statements in the folder `SQL`, by name: `SQL.confirm` is the text after `-- name: confirm`. In a statement, `{name}` stands for
/// another text of these files, or for a constant below.
@dynamicMemberLookup
enum SQL {
    static subscript(dynamicMember name: String) -> String {
        // Names come from our code alone, never from a message, and a test looks each of them up.
        guard let text = all[name] else { preconditionFailure("no file in the folder SQL has \(name)") }
        return text
    }

    static let all: [String: String] = {
        let files = [
            Embedded.booking_sql, Embedded.aftersales_sql, Embedded.sales_sql,
            Embedded.queries_sql, Embedded.background_sql,
        ]
        var texts = [
            "columns": StoredBooking.columns, "newColumns": StoredBooking.newColumns,
            "firstBookingBonus": "\(Loyalty.firstBookingBonus)", "command": PostgresConnection.command(4),
            "longestPage": "\(BookingStore.longestPage)", "mostChanges": "\(BookingStore.mostChanges)",
        ]
        var name = ""
        for line in files.joined().split(separator: "\n") {
            if line.hasPrefix("-- name: ") { name = String(line.dropFirst("-- name: ".count)) }
            if !line.hasPrefix("--") { texts[name, default: ""] += line + "\n" }
        }
        func filled(_ text: String) -> String {
            text.split(omittingEmptySubsequences: false) { "{}".contains($0) }.enumerated().map { place, part in
                place.isMultiple(of: 2) ? String(part) : texts[String(part)].map(filled) ?? "{\(part)}"
            }.joined()
        }
        return texts.mapValues(filled)
    }()
}
