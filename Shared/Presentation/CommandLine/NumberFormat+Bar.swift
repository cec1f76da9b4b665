import CarameloLanguages

extension NumberFormat {
    /// Draws a bar for `value`, on a scale where `maximum` fills `width` columns. Any positive value is visible.
    package static func bar(_ value: Int, of maximum: Int, width: Int) -> String {
        guard value > 0, maximum > 0 else { return "" }
        let eighths = max(1, Int((Double(value) / Double(max(value, maximum)) * Double(width) * 8).rounded()))
        let partial = ["", "▏", "▎", "▍", "▌", "▋", "▊", "▉"][eighths % 8]
        return String(repeating: "█", count: eighths / 8) + partial
    }
}
