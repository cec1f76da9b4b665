import CarameloCommandLine

/// A command-line option with its value. Each answer to a question is expressed as such options.
struct Setting: Equatable, Sendable {
    enum Option: String, Sendable {
        case columns, set, status, dates, groups, sheet, struck, hidden, amounts
        case timeZone = "time-zone"
        case outOf = "out-of"
    }

    let option: Option
    var value: String

    init(_ option: Option, _ value: String) {
        self.option = option
        self.value = value
    }

    init(status word: String, isImported: Bool) {
        self.init(.status, "\(Self.name(word))=\(isImported ? "yes" : "no")")
    }

    /// Makes a heading or a status usable in an option's value by removing the separators `,` and `=`. It still
    /// matches, because comparisons ignore punctuation.
    static func name(_ text: String) -> String { String(text.map { ",=".contains($0) ? " " : $0 }).cleaned }

    /// The option and its value, quoted for a shell.
    var shellArguments: String {
        if option == .groups { return "--groups" }
        // A value that begins with a dash would be taken for an option.
        return "--\(option.rawValue)\(value.first == "-" ? "=" : " ")\(value.shellWord)"
    }
}

/// A possible answer to a question, with the equivalent command-line options.
struct Choice: Equatable, Sendable {
    let label: String
    var settings: [Setting]
    /// The placeholder for text that the user must append to the last option, such as `VALUE`; nil if the option is
    /// complete.
    var placeholder: String?
    /// Whether the error message of a non-interactive import lists this choice. A terminal offers all choices.
    var isLikely = true

    init(_ label: String, _ settings: Setting..., placeholder: String? = nil) {
        self.label = label
        self.settings = settings
        self.placeholder = placeholder
    }

    /// The options, with the placeholder replaced by `text`.
    func settings(filledWith text: String) -> [Setting] {
        var settings = settings
        if placeholder != nil { settings[settings.count - 1].value += text }
        return settings
    }
}

/// An ambiguity in a list that the user must resolve. On a terminal the question is asked. In a script, the error
/// message lists the options that answer it.
struct Question: Equatable, Sendable {
    let text: String
    let choices: [Choice]
    /// Whether a non-interactive import fails while the question is unanswered. Otherwise the import continues, and
    /// reports a note or the affected rows.
    var isBlocking: Bool
    /// Appended to ``text`` in an error message, as a substitute for the unlikely choices that the message omits.
    var hint = ""

    init(_ text: String, _ choices: [Choice], isBlocking: Bool = true) {
        self.text = text
        self.choices = choices
        self.isBlocking = isBlocking
    }

    /// The question and its answers, as the lines of a message.
    var lines: [String] {
        let likely = choices.filter(\.isLikely)
        let options = likely.map {
            $0.settings(filledWith: $0.placeholder ?? "").map(\.shellArguments).joined(separator: " ")
        }
        let width = min(options.map(\.columns).max() ?? 0, 50)
        return [text + hint] + zip(options, likely).map { "    \($0.padded(to: width))  \($1.label)" }
    }
}
