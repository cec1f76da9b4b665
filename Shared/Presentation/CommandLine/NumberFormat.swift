/// Numbers for people.
package enum NumberFormat {
    /// A count such as `1,234,567`.
    package static func count(_ number: Int) -> String {
        let digits = Array(String(number.magnitude))
        var text = number < 0 ? "-" : ""
        for (index, digit) in digits.enumerated() {
            if index > 0, (digits.count - index).isMultiple(of: 3) { text.append(",") }
            text.append(digit)
        }
        return text
    }

    /// A count with a noun whose plural ends in s: `1 letter`, `1,234 letters`.
    package static func count(_ number: Int, _ noun: String) -> String {
        "\(count(number)) \(noun)\(number == 1 ? "" : "s")"
    }

    /// A bar for `value` where `maximum` takes `width` columns. It is empty for 0 only.
    package static func bar(_ value: Int, of maximum: Int, width: Int) -> String {
        guard value > 0, maximum > 0 else { return "" }
        let eighths = max(1, Int((Double(value) / Double(max(value, maximum)) * Double(width) * 8).rounded()))
        let partial = ["", "▏", "▎", "▍", "▌", "▋", "▊", "▉"][eighths % 8]
        return String(repeating: "█", count: eighths / 8) + partial
    }
}
