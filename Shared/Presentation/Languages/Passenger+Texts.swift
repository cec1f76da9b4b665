import CarameloContract

extension Passenger {
    /// Why a clerk must call the passenger, such as `flight cancelled; mail failed`.
    package func reasonsToCall(hasLostSeat: Bool = false, in language: Language) -> String {
        var reasons = hasLostSeat ? [LocalizedText("flight cancelled", "vuelo cancelado")] : []
        reasons += (outOfOrder ?? []).map(\.phrase)
        if mailFailed == true { reasons.append(LocalizedText("mail failed", "correo no entregado")) }
        return reasons.map { $0(in: language) }.joined(separator: "; ")
    }
}
