import CarameloTime

/// Builds the questions and the notes that the user sees about a list.
extension InferredList {
    /// All unanswered questions, in the order in which they are asked.
    func questions(flights: Set<String>) -> [Question] {
        let ofTables = layouts.flatMap { $0.questions(flights: flights) }.distinct
        let hasTable = layouts.contains(where: \.missing.isEmpty)
        return [sheetQuestion(hasTable: hasTable)].compactMap(\.self) + ofTables
    }

    private func sheetQuestion(hasTable: Bool) -> Question? {
        let lists = profile.skippedSheets.filter { $0.hasPassengers || rules.options.strict || layouts.isEmpty }
        guard rules.options.sheets.isEmpty, !lists.isEmpty else { return nil }
        let first = layouts.compactMap(\.table.header.sheet)
        var all = Choice("read all these sheets")
        all.settings = ((hasTable ? first : []) + lists.map(\.name)).map { Setting(.sheet, $0) }
        let single = (first + lists.map(\.name)).map { Choice("read only \($0.shown)", Setting(.sheet, $0)) }
        let names = lists.map { "\($0.name.shown) (\($0.rows.counted("row")))" }.joined(separator: ", ")
        return Question(
            "besides its first sheet, the workbook has \(names)", (all.settings.count > 1 ? [all] : []) + single)
    }

    /// Notes on what was guessed, and on the titles and sheets that are skipped.
    var remarks: [String] {
        (profile.notes + layouts.flatMap(\.remarks)).distinct + profile.skippedSheets.map(\.sentence)
    }

    /// The ``remarks`` together with the column roles. A non-interactive import prints them to standard error.
    var notes: [String] {
        var notes = layouts.flatMap(\.columnNotes).distinct + remarks
        if profile.skippedSheets.contains(where: \.isList) {
            notes.append("to read other sheets, pass --sheet for each")
        }
        return notes
    }
}

extension Layout {
    fileprivate var columnNotes: [String] {
        var notes = columns.compactMap { column -> String? in
            guard let role = column.role, role != .ignored, column.heading.text != role.name else { return nil }
            return "\(column.heading.shown) is \(role.name)"
        }
        let unused = columns.filter { $0.role == nil && $0.hasContent }
        if !unused.isEmpty { notes.append("ignored: " + unused.map(\.heading.shown).joined(separator: ", ")) }
        if !has(.requestID), let number = unused.first(where: { $0.heading.isBookingNumber && $0.profile.filled > 0 }) {
            let option = setting(number, .field(.requestID)).shellArguments
            notes.append(
                "if \(number.heading.shown) is the booking's own number, \(option) keeps it as the request_id"
            )
        }
        return notes
    }

    fileprivate var remarks: [String] {
        var remarks = table.header.titles.map { "line \($0.line), \($0.text.shown), is skipped as a title" }
        for column in columns where column.role != nil && column.role != .ignored {
            remarks += [zoneRemark(column), scaleRemark(column)].compactMap(\.self)
            if let value = column.profile.repaired {
                remarks.append(
                    "\(column.heading.shown) was garbled by a wrong encoding, and is repaired, as in \(value.shown)")
            }
            guard column.role == .status else { continue }
            for value in column.profile.values where mayMeanPaid(value, in: column) {
                let option = Setting(status: value, isImported: true).shellArguments
                remarks.append("rows with \(value.shown) are left out; if it means paid, add \(option)")
            }
        }
        return remarks + dateColumns.compactMap { $0.profile.dayMonthSwapWarning(heading: $0.heading.shown) }
    }

    private func zoneRemark(_ column: Column) -> String? {
        guard let field = column.role?.field, field.kind == .time, hasLocalTimes(column) else { return nil }
        if let zone = column.heading.unit.zone ?? rules.zone?.name {
            return "times in \(column.heading.shown) are read as \(zone)"
        }
        if field == .expiresAt || !LocalClock.isZoneChosen { return nil }
        let zone = LocalClock.ofImports?.name ?? "Colombia's (UTC-5)"
        return "times in \(column.heading.shown) have no zone, and are read as \(zone): "
            + "--time-zone sets another zone"
    }

    private func scaleRemark(_ column: Column) -> String? {
        if column.role?.field == .passengerAge, column.heading.unit.isMonths { return "ages are read as months" }
        guard column.role?.field?.isAmount == true, let scale = scale(of: column), !scale.isWhole else { return nil }
        return "amounts in \(column.heading.shown) are read as \(scale.rawValue)"
    }
}
