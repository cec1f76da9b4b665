import CarameloContract

/// Builds the questions that concern only some rows of a table. Most of them don't block a non-interactive import,
/// which reports the affected rows as problems instead.
extension Layout {
    var rowQuestions: [Question] {
        columns.flatMap(statusQuestions) + captionQuestions
            + [struckQuestion, hiddenQuestion, orderQuestion].compactMap(\.self)
    }

    private func statusQuestions(_ column: Column) -> [Question] {
        guard column.role == .status else { return [] }
        let unclear = column.profile.values.filter { value in
            [.ambiguous, .unknown].contains(status(value, in: column)) || mayMeanPaid(value, in: column)
        }
        return unclear.map { value in
            let rows = (column.profile.counts[value] ?? 0).counted("row")
            let hint = mayMeanPaid(value, in: column) ? ", which may mean paid" : ""
            let whole = Choice("the column is not a status: ignore it", setting(column, .ignored))
            return Question(
                "\(column.heading.shown) is \(value.shown) in \(rows)\(hint)", importChoices(for: value) + [whole],
                isBlocking: false)
        }
    }

    /// Whether a status may mean "paid". In Colombian Spanish, a payment that is `cancelado` has been made.
    func mayMeanPaid(_ value: String, in column: Column) -> Bool {
        column.heading.has(.payment) && ["cancelado", "cancelada"].contains(value.folded)
            && rules.importsRows(withStatus: value) == nil
    }

    private var captionQuestions: [Question] {
        table.captions.compactMap { caption in
            guard caption.rowsBelow > 0, isCaption(caption.text, in: caption.column),
                rules.importsRows(withStatus: caption.text) == nil,
                StatusWord.hasWarningWord(caption.text) || rules.options.strict
            else { return nil }
            let text = "line \(caption.line) says \(caption.text.shown) above \(caption.rowsBelow.counted("row"))"
            return Question(text, importChoices(for: caption.text))
        }
    }

    private func importChoices(for word: String) -> [Choice] {
        [
            Choice("import such rows", Setting(status: word, isImported: true)),
            Choice("leave them out", Setting(status: word, isImported: false)),
        ]
    }

    private var struckQuestion: Question? {
        let column = columns.first { $0.role != nil && $0.role != .ignored && $0.profile.strikethroughCount > 0 }
        guard rules.options.struck == nil, let column else { return nil }
        let choices = [
            Choice("import such rows", Setting(.struck, "keep")), Choice("leave them out", Setting(.struck, "skip")),
        ]
        let text = "\(column.heading.shown) is struck through in \(column.profile.strikethroughCount.counted("row"))"
        return Question(text, choices, isBlocking: false)
    }

    private var hiddenQuestion: Question? {
        guard rules.options.hidden == nil, table.hiddenRows > 0 else { return nil }
        let choices = [
            Choice("import such rows", Setting(.hidden, "keep")), Choice("leave them out", Setting(.hidden, "skip")),
        ]
        let sheet = table.header.sheet?.shown ?? ""
        return Question(
            "the sheet \(sheet) has \(table.hiddenRows.counted("hidden row")), for example from a filter", choices)
    }

    private var orderQuestion: Question? {
        guard rules.options.dates == nil else { return nil }
        for column in dateColumns where column.heading.unit.order == nil {
            for value in column.profile.values {
                guard case .ambiguous(let dayFirst, let monthFirst) = ImportDate(value) else { continue }
                let choices = [
                    Choice("the day comes first: \(dayFirst)", Setting(.dates, "dmy")),
                    Choice("the month comes first: \(monthFirst)", Setting(.dates, "mdy")),
                ]
                return Question("\(column.heading.shown) has dates like \(value.shown)", choices, isBlocking: false)
            }
        }
        return nil
    }

    /// The assigned columns that may contain dates.
    var dateColumns: [Column] {
        columns.filter { [.passengerAge, .confirmedAt, .writtenAt].contains($0.role?.field) }
    }
}
