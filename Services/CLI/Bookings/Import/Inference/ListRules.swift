import ArgumentParser
import CarameloTime

/// The rules for reading a list: its purpose, the options, and the user's answers to questions.
struct ListRules: Sendable {
    enum Purpose { case requests, groups, history, comments, timetable, tariff }

    private(set) var purpose: Purpose
    private(set) var options: ListOptions
    /// The value of `--amounts`, which requires `--history`.
    var scale: AmountScale?
    /// The value of `--out-of`, which applies to comments.
    var maxRating: Int?
    /// The value of `--doubles`.
    var allowsDuplicates = false
    /// The values of `--set`, which apply to rows without a value.
    private(set) var defaults = ImportValues()
    /// The zone of `--time-zone`.
    private(set) var zone: LocalClock?
    /// The roles of `--columns`, by ``Heading/key(_:)`` or by `#` and the column's number.
    private var roles: [String: ColumnRole] = [:]
    /// The values of `--status`: whether to import rows with a status, keyed by the folded status.
    private var statusOverrides: [String: Bool] = [:]
    private var mappingCount = 0

    init(_ purpose: Purpose, _ options: ListOptions) throws(ValidationError) {
        self.purpose = purpose
        self.options = options
        for value in options.columns { try apply(Setting(.columns, value)) }
        for value in options.defaults { try apply(Setting(.set, value)) }
        for value in options.statuses { try apply(Setting(.status, value)) }
        if let name = options.timeZone { try apply(Setting(.timeZone, name)) }
    }

    /// The fields that a file can have. Timetables and tariffs have their own columns.
    var fields: [ImportField] {
        switch purpose {
        case .requests: ImportField.ofRequests + ImportField.ofContact
        case .groups: ImportField.ofGroups + ImportField.ofContact
        case .history: ImportField.ofRecords
        case .comments: ImportField.ofComments
        case .timetable, .tariff: []
        }
    }

    /// The required fields. Each row needs at least one field of each inner array.
    var required: [[ImportField]] {
        let passenger: [[ImportField]] = [[.passengerName], [.passengerAge], [.email], [.destination]]
        switch purpose {
        case .requests, .groups: return passenger
        case .history: return [[.confirmedAt]] + passenger + [[.totalPrice, .baseFare]]
        case .comments: return [[.requestID], [.text]]
        case .timetable, .tariff: return []
        }
    }

    /// Returns the required fields that are neither in `found` nor supplied by `--set`.
    func missing(besides found: Set<ImportField>) -> [[ImportField]] {
        required.filter { $0.allSatisfy { !found.contains($0) && defaults[$0] == nil } }
    }

    /// Whether a role applies to this kind of list. For example, a currency column applies only to a list with amounts.
    func supports(_ role: ColumnRole) -> Bool {
        role.field.map(fields.contains) ?? (role != .currency || purpose == .history)
    }

    /// The role that `--columns` gives a column.
    func mappedRole(of heading: Heading) -> ColumnRole? {
        roles["#\(heading.column + 1)"] ?? (heading.text.isEmpty ? nil : roles[Heading.key(heading.text)])
    }

    /// The probable role of a column, based on `--columns` and its heading, but not on its values.
    func likelyRole(of heading: Heading) -> ColumnRole? {
        mappedRole(of: heading) ?? [heading.exactRole, heading.statedRole].compactMap(\.self).first(where: supports)
    }

    /// Whether `--status` includes or excludes rows with this status; nil if the option does not mention the status.
    func importsRows(withStatus word: String) -> Bool? {
        statusOverrides.isEmpty ? nil : statusOverrides[Self.key(word)]
    }

    /// Applies an option from the command line, or from the answer to a question.
    mutating func apply(_ setting: Setting) throws(ValidationError) {
        let value = setting.value
        switch setting.option {
        case .columns: for pair in value.split(separator: ",") { try addColumnMapping(String(pair)) }
        case .set:
            let (name, text) = try Self.parts(value, "--set", "email=grupos@example.com")
            defaults[try field(name)] = .text(text)
        case .status: for pair in value.split(separator: ",") { try addStatusOverride(String(pair)) }
        case .timeZone:
            zone = LocalClock(typed: value)
            if zone == nil { throw ValidationError("--time-zone must be \(LocalClock.examples), not \(value.shown).") }
        case .dates: options.dates = ImportDate.Order(rawValue: value)
        case .groups: purpose = .groups
        case .sheet: options.sheets.append(value)
        case .struck: options.struck = ListOptions.RowPolicy(rawValue: value)
        case .hidden: options.hidden = ListOptions.RowPolicy(rawValue: value)
        case .amounts: scale = AmountScale(rawValue: value)
        case .outOf:
            maxRating = Int(value).flatMap { (2...100).contains($0) ? $0 : nil }
            if maxRating == nil { throw ValidationError("--out-of must be from 2 to 100.") }
        }
    }

    private mutating func addColumnMapping(_ pair: String) throws(ValidationError) {
        let (heading, name) = try Self.parts(pair, "--columns", "'Nombres=passenger_name,Correo=email'")
        let isNumber = heading.first == "#" && Int(heading.dropFirst()) != nil
        // The parts of a name are joined in the order of the options. Rank 0 is for whole names.
        mappingCount += 1
        var role = (ColumnRole.filters + [.ignored]).first { $0.name == name }
        if role == nil { role = .field(try field(name, or: ColumnRole.filters), rank: mappingCount) }
        roles[isNumber ? heading : Heading.key(heading)] = role
    }

    private mutating func addStatusOverride(_ pair: String) throws(ValidationError) {
        let example = "'En espera=no,Abonado=yes'"
        let (word, answer) = try Self.parts(pair, "--status", example)
        guard let isImported = answer.flag else {
            throw ValidationError("--status must be like \(example), not \(pair.shown).")
        }
        statusOverrides[Self.key(word)] = isImported
    }

    /// The key of a status: its folded form, or the text itself for a symbol such as `✔`, whose folded form is empty.
    private static func key(_ word: String) -> String { word.folded.isEmpty ? word : word.folded }

    private static func parts(_ pair: String, _ option: String, _ example: String) throws(ValidationError) -> (
        String, String
    ) {
        guard let equals = pair.firstIndex(of: "="), case let name = String(pair[..<equals]).cleaned, !name.isEmpty
        else {
            throw ValidationError("\(option) must be like \(example), not \(pair.shown).")
        }
        return (name, String(pair[pair.index(after: equals)...]).cleaned)
    }

    private func field(_ name: String, or others: [ColumnRole] = []) throws(ValidationError) -> ImportField {
        guard let field = fields.first(where: { $0.name == name }) else {
            let names = (fields.map(\.name) + others.map(\.name)).joined(separator: ", ")
            throw ValidationError("There is no field \(name.shown); the fields are \(names).")
        }
        return field
    }
}
