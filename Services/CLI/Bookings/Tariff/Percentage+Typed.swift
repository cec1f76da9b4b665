import CarameloContract

extension Percentage {
    /// Parses a percentage as people type it, such as `+12,5 %` or `−5`.
    init?(typed text: String) {
        let plain = String(text.map { "−–‐‑".contains($0) ? "-" : $0 == "," ? "." : $0 })
        // Three decimals are refused, because `1,000` may mean a thousand.
        guard let match = plain.wholeMatch(of: /([+-]?) ?([0-9]+|[0-9]*\.(?:[0-9]{1,2}|[0-9]{4,})) ?%?/),
            let number = Double(String(match.1 + match.2))
        else { return nil }
        self.init(exactHundredths: number * 100)
    }

    /// Reads a cell that is formatted as a percentage, which stores 12.5 % as 0.125.
    init?(fraction text: String) {
        guard let number = Double(text) else { return nil }
        self.init(exactHundredths: number * 10_000)
    }

    /// Tolerates only the error of a floating-point calculation.
    private init?(exactHundredths value: Double) {
        guard abs(value - value.rounded()) < 1e-6, let hundredths = Int(exactly: value.rounded()) else { return nil }
        self.init(hundredths: hundredths)
    }
}
