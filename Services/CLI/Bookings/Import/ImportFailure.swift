import CarameloClient
import CarameloCommandLine
import CarameloLanguages

/// An error that ends an import, with the message and the exit status to report.
struct ImportFailure: Error, Equatable {
    let message: String
    /// The exit status: 65 for invalid content, and 66 for an unreadable file. ``ClientError`` defines the statuses of
    /// broker errors.
    let status: Int32
    /// The unanswered questions that have stopped the import; empty for other failures.
    private(set) var questions: [Question] = []

    init(_ message: String, status: Int32 = 65) {
        self.message = message
        self.status = status
    }

    init(_ error: ClientError) { self.init("\(error)", status: error.exitCode) }

    init(_ questions: [Question]) {
        self.init(
            questions.count == 1 ? "one question must be answered:" : "\(questions.count) questions must be answered:")
        self.questions = questions
    }

    init(_ question: Question) { self.init([question]) }

    static let empty = ImportFailure("the file is empty: did the export fail?")
    static let noRows = ImportFailure("the file has a header, but no rows: did the export fail?")
    /// The user has declined to continue.
    static let declined = ImportFailure("nothing was sent", status: 1)

    /// The message, and each question with the options that answer it.
    var lines: [String] { [message] + questions.flatMap(\.lines).map { "  " + $0 } }

    /// Prints the failure. The statuses 65 and 66 concern the input file, so their message starts with its name.
    func show(file: String) {
        let name = [65, 66].contains(status) ? "\(file == "-" ? "standard input" : file): " : ""
        Output.error.line("bookings: " + (name + message).printable)
        for line in lines.dropFirst() { Output.error.line(line.printable) }
    }
}
