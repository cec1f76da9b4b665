/// A number format such as `[<1]hh:mm;hh:mm" +1"`. A cell's value determines which section applies (ECMA-376, 18.8.31).
struct FormatCode {
    private struct Section {
        /// A comparison such as `<1`; nil if the section's position determines its values.
        var condition: String?
        var format: Workbook.Format
    }

    private var numberSections: [Section] = []
    /// The format of a cell that contains text.
    private(set) var textFormat = Workbook.Format()

    init(builtIn id: Int) { numberSections = [Section(format: Workbook.Format(builtIn: id))] }

    init(_ code: String) {
        // Excel's length limit.
        let sections = FormatToken.all(in: code.prefix(255)).split(
            separator: .code(";"), omittingEmptySubsequences: false)
        for (index, tokens) in sections.enumerated() {
            let format = Workbook.Format(section: Array(tokens))
            if index >= 3 || tokens.contains(.code("@")) {
                textFormat.annotation = format.annotation
            } else {
                numberSections.append(Section(condition: tokens.lazy.compactMap(\.condition).first, format: format))
            }
        }
    }

    func format(of number: Double) -> Workbook.Format {
        // The default conditions, by the number of sections. The last section takes all remaining numbers.
        let defaults =
            numberSections.count == 3 ? [">0", "<0", nil] : numberSections.count == 2 ? [">=0", nil] : [nil]
        let section = zip(numberSections, defaults).first { section, fallback in
            (section.condition ?? fallback).map { Self.holds($0, for: number) } ?? true
        }
        var format = section?.0.format ?? textFormat
        // The other sections often omit the unit, for example to show zero as a dash.
        format.unit = numberSections.first?.format.unit ?? ""
        return format
    }

    /// The annotation of a value for which the section is not known; nil if no section has an annotation.
    var possibleAnnotation: TimeAnnotation? {
        let annotation = numberSections.lazy.compactMap(\.format.annotation).first
        return numberSections.count == 1 ? annotation : annotation.map { TimeAnnotation(text: $0.text) }
    }

    private static func holds(_ condition: String, for number: Double) -> Bool {
        let comparison = condition.prefix { "<=>".contains($0) }
        guard let limit = Double(condition[comparison.endIndex...].filter { $0 != " " }) else { return false }
        return comparison.contains(number < limit ? "<" : number > limit ? ">" : "=")
    }
}

/// A lexical element of a number format.
enum FormatToken: Equatable {
    /// Text that is quoted or escaped, or the currency in `[$€-407]`.
    case literal(String)
    /// A colour, a condition or an elapsed time, in lower case and without its brackets.
    case bracket(String)
    /// A placeholder of several characters, in lower case.
    case keyword(String)
    /// Any other character, which is either a placeholder or shown as it is.
    case code(Character)

    /// `aaa` is the weekday in East Asian formats.
    private static let keywords = ["general", "am/pm", "a/p", "上午/下午", "aaaa", "aaa", "e+", "e-"]

    static func all(in code: Substring) -> [FormatToken] {
        var tokens: [FormatToken] = []
        var rest = code
        func take(upTo end: Character) -> Substring {
            let text = rest.prefix { $0 != end }
            rest = rest[text.endIndex...].dropFirst()
            return text
        }
        while !rest.isEmpty {
            let start = rest.prefix(7).lowercased()
            if let keyword = keywords.first(where: start.hasPrefix) {
                tokens.append(.keyword(keyword))
                rest = rest.dropFirst(keyword.count)
                continue
            }
            switch rest.removeFirst() {
            case "\"": tokens.append(.literal(String(take(upTo: "\""))))
            case "[":
                let text = take(upTo: "]")
                let isCurrency = text.first == "$"
                tokens.append(
                    isCurrency ? .literal(String(text.dropFirst().prefix { $0 != "-" })) : .bracket(text.lowercased()))
            case "\\": tokens.append(.literal(rest.popFirst().map(String.init) ?? ""))
            // The next character is only padding.
            case "*", "_": rest = rest.dropFirst()
            case let character: tokens.append(.code(character))
            }
        }
        return tokens
    }

    /// The comparison in a token such as `[<1]`.
    var condition: String? {
        if case .bracket(let text) = self, let first = text.first, "<=>".contains(first) { text } else { nil }
    }

    /// Whether the token is one of these unquoted characters.
    func isCode(in characters: String) -> Bool {
        if case .code(let character) = self { characters.contains(character) } else { false }
    }
}
