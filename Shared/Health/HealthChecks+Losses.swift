import CarameloContract

/// Findings about lost data. They are only notes, because the services work and cannot tell when the recovery is
/// complete.
extension HealthChecks {
    var lossFindings: [Finding] { [databaseLoss, brokerLoss].compactMap(\.self) }

    /// booking-intake knows what period is missing, but only if it was running during the loss.
    private var databaseLoss: Finding? {
        // Replicas with different databases look like one database that keeps going back in time.
        if differentDatabases != nil { return nil }
        let all = replies.byService.values.joined()
        let text: String
        if let loss = all.compactMap(\.loss).first {
            text = localized(
                "PostgreSQL has lost the changes from \(loss.from) to \(loss.to)",
                "PostgreSQL perdió los cambios desde \(loss.from) hasta \(loss.to)")
        } else if let time = all.compactMap(\.rewound).max() {
            text = localized(
                "PostgreSQL has lost data: at \(time), it had returned to an earlier state",
                "PostgreSQL perdió datos: en \(time) había vuelto a un estado anterior")
        } else {
            return nil
        }
        return note("data_lost", of: .bookingIntake, text, page: "lost-data")
    }

    private var brokerLoss: Finding? {
        let warnings = replies.byService[.deadLetter]?.flatMap { $0.warnings ?? [] }
        guard warnings?.contains(where: { $0.part == ServiceHealth.Problem.brokerData }) == true else { return nil }
        let text = localized(
            "RabbitMQ has lost its data: the dead letters, and any messages that were waiting",
            "RabbitMQ perdió sus datos: los mensajes fallidos y los mensajes que esperaban")
        return note("broker_data_lost", of: .deadLetter, text, page: "broker-loss")
    }

    private func note(_ code: String, of reporter: HealthReporter, _ text: String, page: String) -> Finding {
        let fix = localized(
            "follow the recovery steps in `docs/operating/\(page).md`. This note remains for a day",
            "siga los pasos de recuperación de `docs/operating/\(page).md`. Esta nota permanece un día")
        return Finding(level: .note, code: code, service: reporter.rawValue, text: text, fix: fix)
    }
}
