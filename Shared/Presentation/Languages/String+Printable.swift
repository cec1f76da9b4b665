extension String {
    /// The text with a replacement character for each character that could move the cursor, or change the colour or the
    /// direction of writing. Use it before printing untrusted text from messages.
    package var printable: String {
        String(
            String.UnicodeScalarView(
                unicodeScalars.map { scalar in
                    switch scalar.properties.generalCategory {
                    case .control, .lineSeparator, .paragraphSeparator, .surrogate: "\u{fffd}"
                    case .format: scalar == "\u{200d}" ? scalar : "\u{fffd}"
                    default: scalar
                    }
                }))
    }
}
