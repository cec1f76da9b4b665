/// Builds the questions about missing, unassigned and doubtful columns.
extension Layout {
    /// - Parameter flights: values that are known to be flights.
    func questions(flights: Set<String>) -> [Question] {
        // If JSON has no readable object, each row reports its own problem, and there is nothing to ask.
        if table.header.isJSON, columns.isEmpty { return [] }
        if let problem = table.header.row?.problem { return [Question("\(headerLocation): \(problem)", [])] }
        if let line = lineWithoutHeadings {
            let list = table.header.sheet.map { "the sheet \($0.shown)" } ?? "the file"
            return [Question("\(list) seems to have no headings: add a line with them above line \(line)", [])]
        }
        if !missing.isEmpty { return missing.map(question(missing:)) }
        if !rules.fields.contains(where: has) { return [question(missing: rules.required[0])] }
        return columns.compactMap { question(unused: $0, flights) }
            + [numericNameQuestion, surnameQuestion, groupQuestion].compactMap(\.self)
            + unitQuestions + rowQuestions
    }

    private var headerLocation: String {
        let sheet = table.header.sheet.map { " of \($0.shown)" } ?? ""
        return table.header.row.map { "line \($0.line)\(sheet), the header" } ?? "the JSON objects"
    }

    private func question(missing fields: [ImportField]) -> Question {
        let field = fields[0]
        let role = ColumnRole.field(field)
        let unused = columns.filter { $0.role == nil && $0.hasContent }
        var choices = unused.map { column in
            var choice = Choice("it is \(column.heading.shown) (\(column.profile.examples(2)))", setting(column, role))
            choice.isLikely = isLikely(column, field)
            return choice
        }
        choices = choices.filter(\.isLikely) + choices.filter { !$0.isLikely }
        var text = "\(headerLocation): there is no column \(fields.map(\.name).joined(separator: " or "))"
        var hint = ""
        if choices.first?.isLikely != true {
            if !unused.isEmpty { hint = " among \(unused.map(\.heading.text).filter { !$0.isEmpty }.listed)" }
            hint += "; --columns 'NAME=\(field.name)' selects the column"
        } else if unused.count(where: { $0.heading.exactRole?.field == field }) > 1 {
            text = "\(headerLocation): the column \(field.name) appears twice"
        }
        let same = Choice("use one value for all rows", Setting(.set, field.name + "="), placeholder: "VALUE")
        var question = Question(text, choices + [same])
        question.hint = hint
        return question
    }

    /// Whether a column is a likely source for a missing field, because of its heading or its distinctive values.
    private func isLikely(_ column: Column, _ field: ImportField) -> Bool {
        let heading = column.heading
        if heading.exactRole?.field == field { return true }
        guard column.profile.fits(.field(field)) else { return false }
        switch field {
        case .email, .confirmedAt: return true
        case .passengerName: return heading.has(.name, .surname, .passenger, .customer)
        case .passengerAge: return heading.has(.age, .birth)
        case .destination: return heading.has(.destination)
        case .requestID: return heading.has(.number, .sale, .request) || heading.isBookingNumber
        case .totalPrice: return heading.has(.total, .fare, .payment, .done)
        default: return column.profile.mostly { $0.words.count > 2 }
        }
    }

    private func question(unused column: Column, _ flights: Set<String>) -> Question? {
        let name = column.heading.shown + (column.profile.filled > 0 ? " (\(column.profile.examples()))" : "")
        if let evidence = evidence(about: column, flights: flights) {
            return Question("\(name) is not used, but \(evidence.reason)", choices(for: column, evidence.roles))
        }
        guard rules.options.strict, column.role == nil, column.hasContent
        else { return nil }
        return Question("\(name) is not used, which --strict does not allow", choices(for: column, []))
    }

    /// Asks about a name column without letters. In a shop's export, for example, the column `Name` has order numbers.
    private var numericNameQuestion: Question? {
        let suspect = columns(of: .passengerName).first { column in
            !column.isMapped && column.profile.mostly { !$0.contains(where: \.isLetter) }
        }
        return suspect.map { column in
            let text = "\(column.heading.shown) (\(column.profile.examples())) has no names"
            return Question(text, choices(for: column, [.field(.passengerName)]))
        }
    }

    /// Asks for the column of first names if only surnames were found. The first names may have an unknown heading.
    private var surnameQuestion: Question? {
        guard let first = columns(of: .passengerName).first, !first.isMapped, first.role?.rank ?? 0 >= 3 else {
            return nil
        }
        let role = ColumnRole.field(.passengerName)
        let others = columns.filter { $0.isUnassigned && !$0.heading.isAboutOthers && $0.profile.fits(role) }
        if others.isEmpty { return nil }
        let surnames = setting(first, role).value
        let choices = others.map { column in
            let label = "it is \(column.heading.shown) (\(column.profile.examples(2)))"
            return Choice(label, Setting(.columns, "\(reference(to: column))=\(role.name),\(surnames)"))
        }
        return Question(
            "there are surnames, but no column of first names",
            choices + [Choice("continue without first names", setting(first, role))])
    }

    /// Asks about a column of groups without `--groups`. Ignoring it could book a child without her parents.
    private var groupQuestion: Question? {
        let column = columns.first { column in
            column.isUnassigned && column.profile.filled > 0
                && (column.heading.exactRole ?? column.heading.statedRole)?.field == .groupID
        }
        guard rules.purpose == .requests, let column else { return nil }
        let together = Choice("book each group as a whole or not at all", Setting(.groups, ""))
        let separately = Choice("book each row by itself", setting(column, .ignored))
        return Question(
            "\(column.heading.shown) (\(column.profile.examples())) seems to name groups", [together, separately])
    }

    /// The choices for a column: one for each of the given roles, and one to ignore the column.
    func choices(for column: Column, _ roles: [ColumnRole]) -> [Choice] {
        (roles + [.ignored]).map { Choice($0.meaning, setting(column, $0)) }
    }

    /// The option that gives a column a role.
    func setting(_ column: Column, _ role: ColumnRole) -> Setting {
        var pairs = [reference(to: column) + "=" + role.name]
        // Mapping one column of a field disables the inferred columns, so the other parts of a name must be mapped too.
        if role.field == .passengerName {
            let parts = columns(of: .passengerName)
            let all = parts.contains { $0.index == column.index } ? parts : parts + [column]
            pairs = all.map { reference(to: $0) + "=" + role.name }
        } else if let field = role.field {
            pairs += columns(of: field).filter { $0.isMapped && $0.index != column.index }.map {
                reference(to: $0) + "="
            }
        }
        return Setting(.columns, pairs.joined(separator: ","))
    }

    /// How `--columns` refers to a column: by its heading, or by its number if the heading is missing or not unique.
    private func reference(to column: Column) -> String {
        let key = Heading.key(column.heading.text)
        let isUnique = !column.heading.text.folded.isEmpty && columns.count { Heading.key($0.heading.text) == key } == 1
        let name = Setting.name(column.heading.text)
        return isUnique && !(name.first == "#" && Int(name.dropFirst()) != nil) ? name : "#\(column.index + 1)"
    }
}

extension Heading {
    /// Whether the heading may denote another system's booking number.
    var isBookingNumber: Bool {
        ["localizador", "pnr", "reference", "referencia", "bookingreference", "confirmation"].contains(start)
            || isAbout([.sale], besides: [.number])
    }
}
