import CarameloCommandLine

/// One option with its value.
struct Setting: Equatable, Sendable {
    enum Option: String, Sendable {
        case columns, set, status, dates, encoding, sheet, struck, amounts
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

    /// A heading or a status as an option can have it. Punctuation is not compared, and `,` and `=` would end it.
    static func name(_ text: String) -> String { String(text.map { ",=".contains($0) ? " " : $0 }).cleaned }

    /// As it is typed into a shell.
    var shellArguments: String {
        // A value that begins with a dash would be taken for an option.
        "--\(option.rawValue)\(value.first == "-" ? "=" : " ")\(value.shellWord)"
    }
}

/// An answer to a question, and the options that give it.
struct Choice: Equatable, Sendable {
    let label: String
    var settings: [Setting]
    /// What the user has to add to the last option's value, such as `VALUE`; nil if it is complete.
    var placeholder: String?
    /// Whether the message of a script names it. A terminal offers all choices.
    var isLikely = true

    init(_ label: String, _ settings: Setting..., placeholder: String? = nil) {
        self.label = label
        self.settings = settings
        self.placeholder = placeholder
    }

    /// The options with what the user has typed into the blank.
    func settings(filledWith text: String) -> [Setting] {
        var settings = settings
        if placeholder != nil { settings[settings.count - 1].value += text }
        return settings
    }
}

/// Something that is open about a list. A terminal asks it, and a script's message names the options that answer it.
struct Question: Equatable, Sendable {
    let text: String
    let choices: [Choice]
    /// Whether a script sends nothing while it is open. Otherwise it is a note, or a problem of single rows.
    var isBlocking: Bool
    /// Goes on after the text in a script's message, in place of the choices that are not likely.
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
