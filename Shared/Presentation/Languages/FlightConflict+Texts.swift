import CarameloContract

extension FlightConflict {
    /// The conflict as a clause: `CM2 departs before CM1 arrives`.
    package var phrase: LocalizedText {
        LocalizedText("\(later) departs before \(earlier) arrives", "\(later) sale antes de que llegue \(earlier)")
    }
}

extension [FlightConflict] {
    /// A warning for clerks that lists all conflicts in one sentence.
    package func warning(in language: Language) -> String {
        let list = map { $0.phrase(in: language) }.joined(separator: "; ")
        return LocalizedText("The flights are out of order: \(list).", "Los vuelos están en desorden: \(list).")(
            in: language)
    }
}
