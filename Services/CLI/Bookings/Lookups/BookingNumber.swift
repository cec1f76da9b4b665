import CarameloLanguages

/// The rule by which the commands for bookings and for trips read digits as a booking number.
///
/// A request id or a group id may consist of digits too. A script's command may name an order that has not arrived, and
/// must then not affect the unrelated booking with that number.
enum BookingNumber {
    /// Extracts a booking number from a text such as `1042` or a line pasted from a mail. Digits with leading zeros,
    /// such as `0042`, can only be an id.
    static func read(_ text: String) -> Int? {
        let digits = PastedText.name(in: text)
        return Int(digits).flatMap { $0 > 0 && "\($0)" == digits ? $0 : nil }
    }

    /// Whether an argument consists of digits, apart from any text that was pasted with it.
    static func isDigits(_ text: String) -> Bool {
        let name = PastedText.name(in: text)
        return !name.isEmpty && name.allSatisfy { $0.isASCII && $0.isNumber }
    }

    /// Refuses digits as the argument of a command that acts without showing the booking and asking first. The stored
    /// ids are not consulted, so that a script means the same whatever other publishers have booked.
    /// - Parameter kinds: the values of `--by`.
    static func refuseDigits(_ text: String, kinds: [String]) throws(TripProblem) {
        guard isDigits(text) else { return }
        let options = kinds.map { "--by \($0)" }.joined(separator: " or ")
        throw .ambiguous("\(text.shown) may be a booking's number or an id: add \(options). Nothing was sent.")
    }
}
