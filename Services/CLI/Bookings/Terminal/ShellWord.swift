import CarameloLanguages

extension String {
    /// The text as a single shell word, quoted if necessary, for commands that the user can copy.
    var shellWord: String {
        let isPlain = !isEmpty && allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || "-+".contains($0)) }
        return isPlain ? self : "'\(printable.replacing("'", with: "'\\''"))'"
    }
}
