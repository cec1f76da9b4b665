extension String {
    /// The text without characters that could move the cursor, or change colours or the direction of writing. Use it
    /// for texts from messages.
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
