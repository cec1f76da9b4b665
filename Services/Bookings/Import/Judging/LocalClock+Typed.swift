import CarameloTime

extension LocalClock {
    /// What ``init(typed:)`` takes, for messages.
    static var examples: String { "like UTC, UTC+1 or -03:00, or the zone of \(variable) (\(nameInEnvironment))" }

    /// Reads an offset from UTC, or the name of a zone.
    init?(typed: String) {
        let text = typed.replacing("−", with: "-").replacing(" ", with: "").uppercased()
        if let (_, seconds) = ImportTime.offset("00:00 " + text), abs(seconds) <= 14 * 3600 {
            self.init(name: typed) { _ in seconds }
        } else if typed == Self.nameInEnvironment, let zone = Self.configured {
            self = zone
        } else {
            return nil
        }
    }
}
