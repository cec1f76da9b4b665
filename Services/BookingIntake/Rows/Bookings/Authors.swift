import CarameloPostgres
import CarameloRuntime

extension PostgresStatement {
    /// An SQL expression for who requested a booking. Releases up to 1.4 stored the author of an exchange only in the
    /// booking that it cancelled.
    /// - Parameter booking: the alias of a row with `requested_by`, `replaces`, `request_id` and `publisher`.
    static func requestAuthor(of booking: PostgresStatement) -> PostgresStatement {
        """
        coalesce(\(booking).requested_by, CASE WHEN \(booking).replaces IS NULL THEN \(booking).publisher ELSE (
            SELECT former.cancelled_by FROM bookings former
            WHERE former.request_id = \(booking).replaces AND former.replaced_by = \(booking).request_id) END)
        """
    }
}

extension AuthorName {
    /// The author as shown to a publisher. Other authors are hidden, because their names are broker logins.
    /// - Parameter publisher: nil for an operator, who sees every author.
    static func shown(_ author: String?, to publisher: String?) -> String? {
        guard let publisher else { return author }
        return author == publisher || author == unverified(publisher) ? author : nil
    }
}
