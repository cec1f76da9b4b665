import CarameloTime

extension LocalClock {
    /// Examples of the input that ``init(typed:)`` accepts, for error messages.
    static var examples: String { "like UTC, UTC+1, -03:00 or Europe/Madrid" }

    /// Reads an offset from UTC, or the name of a zone.
    init?(typed: String) {
        let text = typed.replacing("−", with: "-").replacing(" ", with: "").uppercased()
        if let (_, seconds) = ImportTime.offset("00:00 " + text), abs(seconds) <= 14 * 3600 {
            self.init(name: typed) { _ in seconds }
        } else if typed.contains("/"), let zone = Self.named(typed) {
            // An abbreviation such as `EST` is refused, because people also use it for summer time.
            self = zone
        } else if typed == Self.nameInUse, let zone = Self.configured {
            self = zone
        } else {
            return nil
        }
    }
}
