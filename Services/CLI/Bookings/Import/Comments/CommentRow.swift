import CarameloContract

/// A row of `bookings comment --file` that can be sent.
struct CommentRow: Sendable {
    let record: ImportRecord
    let comment: BookingComment
    /// The date that decides which comment on a booking is the latest. It is not sent, because the contract has no such
    /// field.
    let writtenAt: Timestamp?

    /// Validates a record against the contract.
    /// - Throws: a failure whose message lists the record's problems.
    init(_ record: ImportRecord, order: ImportDate.Order?) throws(ImportFailure) {
        self.record = record
        let values = record.values
        var members: [String: FieldValue] = [:]
        for field in [ImportField.requestID, .text] where values[field] != nil {
            let text = values.text(field)
            if text.isSpreadsheetError { throw ImportFailure("\(field.name) is the spreadsheet error \(text)") }
            members[field.name] = .text(text)
        }
        // A rating from `--set` is a string, and must be converted to a number.
        members[ImportField.rating.name] = Int(values.text(.rating)).map(FieldValue.number) ?? values[.rating]
        do {
            comment = try BookingComment.read(JSON.encode(members))
        } catch {
            let problems = (error.reply.problems ?? []).map { "\($0.field) \($0.problem)" }
            throw ImportFailure(problems.isEmpty ? error.reply.reason : problems.joined(separator: "; "))
        }
        let date = values.text(.writtenAt)
        if case .time(let time) = ImportTime(date, order: order) {
            writtenAt = time
        } else if date.isEmpty {
            writtenAt = nil
        } else {
            throw ImportFailure(
                "written_at must be an unambiguous date, not \(date.shown); --dates sets the order of day and month")
        }
    }
}
