import CarameloLanguages

extension String {
    /// The text as one word of a command that people copy into a shell.
    var shellWord: String {
        let isPlain = !isEmpty && allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || "-+".contains($0)) }
        return isPlain ? self : "'\(printable.replacing("'", with: "'\\''"))'"
    }
}
