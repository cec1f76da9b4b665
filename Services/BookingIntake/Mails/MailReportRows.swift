import CarameloContract
import CarameloPostgres
import CarameloRuntime

/// Handles `mail.reported`, with which notifier reports the result of each mail.
struct MailReportRows: Sendable {
    let database: Database

    /// Stores the reports for the history. Duplicates and reports about unknown bookings are dropped.
    func store(_ batch: [Received<MailReports>]) async throws -> [Disposition] {
        let reports = batch.flatMap(\.message.mails)
        let input = [
            InputColumn("booking_number", "bigint", .ints(reports.map(\.bookingNumber))),
            InputColumn("request_id", "text", .texts(reports.map(\.requestID))),
            InputColumn("at_ms", "bigint", .times(reports.map(\.at))),
            InputColumn("id", "text", .texts(reports.map(\.id))),
            InputColumn("reason", "text", .texts(reports.map { $0.reason ?? "" })),
            InputColumn("mail", "text", .texts(reports.map(\.mail))),
        ]
        try await database.run(
            """
            INSERT INTO mails (booking_number, id, reason, at, mail)
            SELECT r.booking_number, r.id, r.reason, to_timestamp(r.at_ms / 1000.0), r.mail FROM \(input.allRows)
            WHERE r.request_id = (SELECT request_id FROM bookings WHERE number = r.booking_number)
            ORDER BY 1, 2, 3, 4 ON CONFLICT DO NOTHING
            """)
        return batch.map { _ in .done() }
    }
}
