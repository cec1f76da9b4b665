import CarameloClient
import CarameloCommandLine
import CarameloLanguages

/// Why a list is not read to its end.
struct ImportFailure: Error, Equatable {
    let message: String
    /// The exit status: 65 for what is in the file, 66 for a file that can't be read; for the broker see
    /// ``ClientError``.
    let status: Int32
    /// What is open, if that is the cause.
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

    /// The file is empty.
    static let empty = ImportFailure("the file is empty: did the export fail?")
    static let noRows = ImportFailure("the file has a header, but no rows: did the export fail?")
    /// The person at the terminal has not agreed.
    static let declined = ImportFailure("nothing was sent", status: 1)

    /// The message, and each question with the options that answer it.
    var lines: [String] { [message] + questions.flatMap(\.lines).map { "  " + $0 } }

    /// Prints it. Statuses 65 and 66 are about the file, and name it.
    func show(file: String) {
        let name = [65, 66].contains(status) ? "\(file == "-" ? "standard input" : file): " : ""
        Output.error.line("bookings: " + (name + message).printable)
        for line in lines.dropFirst() { Output.error.line(line.printable) }
    }
}
