import CarameloContract
import CarameloLanguages

/// The `tariff.set` that a file describes, with all problems that can be found without the services.
struct TariffDraft {
    /// The command, which replaces the stored revision. It may be sent only if there are no ``problems``.
    private(set) var command: TariffSet
    /// The revision from which the file was exported; nil for a file that was written by hand.
    private(set) var exportedRevision: Int?
    private(set) var problems: [TariffProblem] = []
    private(set) var warnings: [String]
    /// Whether one of the ``warnings`` is about a value that may have been misread.
    private(set) var mayBeMisread: Bool
    /// The row of each rule.
    private var locations: [RowLocation] = []

    init(_ file: TariffFile, replacing stored: Tariff) {
        command = TariffSet(rules: [], replaces: stored.revision)
        warnings = file.warnings
        mayBeMisread = !file.warnings.isEmpty
        for row in file.rows { add(row, TariffRowReader(row, of: file, replacing: stored)) }
        // A file without the column, or whose only row with a value was deleted, must not change the rounding.
        command.roundTo = command.roundTo ?? stored.roundTo
        if file.hasTooManyRules {
            refuse("the file has more than \(TariffSet.maxRules) rules, which is the limit of a tariff", .tooLong)
        } else if !file.rows.contains(where: \.isRule), !stored.rules.isEmpty {
            refuse("the file has no rules. To remove all rules, use `bookings tariff clear`", .tooShort)
        } else {
            checkWholeTariff()
        }
    }

    /// The rules reduced to their places, so that booking-intake can check these even if other cells are wrong.
    var placesOnly: TariffSet {
        TariffSet(
            rules: command.rules.enumerated().map { index, rule in
                var reduced = TariffRule(name: "\(index)")
                reduced.origin = rule.origin
                reduced.destination = rule.destination
                reduced.percent = Percentage(0)
                return reduced
            })
    }

    /// Adds the problems of a refusal from booking-intake.
    /// - Parameter places: the known places, from which one is suggested for a misspelled name.
    mutating func add(_ refused: [Problem], places: [String]) {
        for problem in refused {
            guard let (index, field) = Self.place(of: problem), locations.indices.contains(index) else {
                problems.append(TariffProblem(nil, problem.field, problem.problem, problem.code ?? .malformed))
                continue
            }
            if problems.contains(where: { $0.location == locations[index] && $0.field == field }) { continue }
            let value = TariffColumn(rawValue: field)?.text(of: command.rules[index])
            var text = [value?.shown, problem.problem].compactMap(\.self).joined(separator: " ")
            if ["origin", "destination"].contains(field), let near = NearDestination.of(value ?? "", among: places) {
                text += "; did you mean \(near.shown)?"
            }
            problems.append(TariffProblem(locations[index], field, text, problem.code ?? .malformed))
        }
        problems.sort { $0.location?.serial ?? .max < $1.location?.serial ?? .max }
    }

    private mutating func add(_ row: TariffFile.Row, _ reader: TariffRowReader) {
        if let problem = row.problem { return problems.append(TariffProblem(row.location, nil, problem)) }
        var reader = reader
        let rule = row.isRule ? reader.rule() : nil
        command.roundTo = agreed(command.roundTo, reader.roundTo(), .roundTo, at: row.location)
        exportedRevision = agreed(exportedRevision, reader.revision(), .revision, at: row.location)
        problems += reader.problems
        guard var rule else { return }
        let doubts = reader.warnings(about: rule)
        if !doubts.isEmpty { mayBeMisread = true }
        warnings += doubts
        if let reminder = reader.reminder(about: rule) { warnings.append(reminder) }
        command.rules.append(rule)
        locations.append(row.location)
        // The contract looks for conflicts only among valid fields, so each rule is checked alone. A refused cell
        // must not cause a second problem, such as a missing name or effect.
        if rule.name.isEmpty { rule.name = "unnamed" }
        let invalid = Self.problems(of: TariffSet(rules: [rule])).filter {
            $0.code != .missing || reader.problems.isEmpty
        }
        add(invalid.map { Self.moved($0, to: [locations.count - 1]) }, places: [])
    }

    /// Returns the value of a column that applies to the whole tariff, and reports a row with a different value.
    private mutating func agreed(_ earlier: Int?, _ value: Int?, _ column: TariffColumn, at location: RowLocation)
        -> Int?
    {
        guard let earlier else { return value }
        if let value, value != earlier {
            let problem = "differs from an earlier value, but the tariff has only one: keep it in one row"
            problems.append(TariffProblem(location, column.rawValue, problem, .notAllowed))
        }
        return earlier
    }

    /// Checks the size, and the conflicts between rules.
    private mutating func checkWholeTariff() {
        let size = JSON.encode(command).count
        guard size <= Contract.maximumBodySize else {
            let limit = "\(NumberFormat.count(Contract.maximumBodySize)) (64 KiB)"
            return refuse(
                "the tariff has \(size.counted("byte")), but the limit is \(limit): shorten the names, or merge rules",
                .tooLong)
        }
        let valid = locations.indices.filter { index in !problems.contains { $0.location == locations[index] } }
        let invalid = Self.problems(of: TariffSet(rules: valid.map { command.rules[$0] }))
        add(invalid.map { Self.moved($0, to: valid) }, places: [])
        if let roundTo = command.roundTo, roundTo < 1 || roundTo > Contract.amounts.upperBound {
            let limits = [1, Contract.amounts.upperBound].map(Installation.amount).joined(separator: " to ")
            refuse("round_to must be from \(limits)", .outOfRange)
        }
    }

    private mutating func refuse(_ problem: String, _ code: Problem.Code) {
        problems.append(TariffProblem(nil, nil, problem, code))
    }

    private static func problems(of command: TariffSet) -> [Problem] {
        do {
            _ = try TariffSet.read(JSON.encode(command))
            return []
        } catch {
            return error.reply.problems ?? []
        }
    }

    /// Splits a field such as `rules[2].origin`.
    private static func place(of problem: Problem) -> (index: Int, field: String)? {
        guard let match = problem.field.wholeMatch(of: /rules\[(\d+)\]\.(.+)/), let index = Int(match.1) else {
            return nil
        }
        return (index, String(match.2))
    }

    /// Converts a problem of a selection of the rules into a problem of ``command``.
    /// - Parameter indices: the index of each selected rule.
    private static func moved(_ problem: Problem, to indices: [Int]) -> Problem {
        guard let (index, field) = place(of: problem) else { return problem }
        return Problem(field: "rules[\(indices[index])].\(field)", problem: problem.problem, code: problem.code)
    }
}
