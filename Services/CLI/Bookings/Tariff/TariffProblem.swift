import CarameloContract

/// A reason to refuse a tariff file.
struct TariffProblem: Equatable {
    /// Nil if the problem concerns the whole file.
    let location: RowLocation?
    /// The column; nil if the problem concerns the whole row.
    let field: String?
    let problem: String
    let code: Problem.Code

    init(_ location: RowLocation?, _ field: String?, _ problem: String, _ code: Problem.Code = .malformed) {
        self.location = location
        self.field = field
        self.problem = problem
        self.code = code
    }

    /// The problem in one line, such as `line 3: percent 'x' must be a percentage`.
    var text: String { [location.map { $0.shown + ":" }, field, problem].compactMap(\.self).joined(separator: " ") }
}

/// The output of `--json` for a refused file: the refusal `invalid_request`, in which each problem also has its line.
struct TariffRefusal: Encodable {
    private struct Entry: Encodable {
        let line: Int?
        let sheet: String?
        let field: String
        let problem: String
        let code: Problem.Code
    }

    private let ok = false
    private let code = CommandReply.Code.invalidRequest
    private let detail: String
    private let problems: [Entry]

    init(_ problems: [TariffProblem]) {
        detail = problems.map(\.text).joined(separator: "; ")
        self.problems = problems.map {
            Entry(
                line: $0.location?.line, sheet: $0.location?.sheet, field: $0.field ?? "body", problem: $0.problem,
                code: $0.code)
        }
    }
}
