import CarameloContract

/// A row of `bookings comment --file` that can be sent.
struct CommentRow: Sendable {
    let record: ImportRecord
    let comment: BookingComment
    /// Orders the comments on one booking. It is not sent: the contract has no such field.
    let writtenAt: Timestamp?

    /// Checks a record's values by the contract.
    /// - Throws: with what is wrong with them.
    init(_ record: ImportRecord, order: ImportDate.Order?) throws(ImportFailure) {
        self.record = record
        let values = record.values
        var members: [String: FieldValue] = [:]
        for field in [ImportField.requestID, .text] where values[field] != nil {
            let text = values.text(field)
            if text.isSpreadsheetError { throw ImportFailure("\(field.name) is the spreadsheet error \(text)") }
            members[field.name] = .text(text)
        }
        // That of `--set` is a text.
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
