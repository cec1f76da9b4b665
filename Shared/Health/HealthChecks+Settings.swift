import CarameloContract

/// Findings about replicas that disagree in a setting, within one service or across services.
extension HealthChecks {
    /// One replica's value of a setting.
    private struct Reading {
        let reporter: HealthReporter
        let host: String
        /// The milliseconds since the replica's start.
        let uptime: Int
        let value: String
    }

    /// A rollout causes differences for some minutes, so a difference is only a note until it has lasted this long.
    private static let maxRolloutTime = Duration.seconds(15 * 60)

    var settingFindings: [Finding] {
        readings.sorted { $0.key < $1.key }.flatMap { variable, readings -> [Finding] in
            guard let reference = reference(for: variable, among: readings) else { return [] }
            return HealthReporter.allCases.flatMap { reporter in
                let deviating = readings.filter { $0.reporter == reporter && $0.value != reference.value }
                return Dictionary(grouping: deviating, by: \.value).sorted { $0.key < $1.key }.map {
                    difference(in: variable, of: $0.value, from: reference)
                }
            }
        }
    }

    /// The values of all started replicas, by variable.
    private var readings: [String: [Reading]] {
        var readings: [String: [Reading]] = [:]
        for reporter in HealthReporter.allCases {
            for health in replies.started(reporter) {
                var settings = health.settings ?? [:]
                settings[Currency.variable] = Currency(known: health.currency).code
                for (variable, value) in settings {
                    let reading = Reading(
                        reporter: reporter, host: health.replica?.host ?? "?", uptime: health.replica?.uptime ?? 0,
                        value: value)
                    readings[variable, default: []].append(reading)
                }
            }
        }
        return readings
    }

    /// The oldest replica with the most common value. For the currency, booking-intake is the reference, because it
    /// refuses to start unless its setting matches its database.
    private func reference(for variable: String, among readings: [Reading]) -> Reading? {
        let candidates = readings.filter { variable != Currency.variable || $0.reporter == .bookingIntake }
        let counts = Dictionary(candidates.map { ($0.value, 1) }, uniquingKeysWith: +)
        return candidates.max { (counts[$0.value] ?? 0, $0.uptime) < (counts[$1.value] ?? 0, $1.uptime) }
    }

    /// - Parameter deviating: replicas of one service with the same value; not empty.
    private func difference(in variable: String, of deviating: [Reading], from reference: Reading) -> Finding {
        let service = deviating[0].reporter.rawValue
        let value = deviating[0].value
        if variable == Currency.variable { return currencyDifference(of: service, value, expected: reference.value) }
        let subject = "\(service) (\(Set(deviating.map(\.host)).sorted().joined(separator: ", ")))"
        let other = "\(reference.reporter.rawValue) (\(reference.host))"
        let text =
            value.hasPrefix(ServiceHealth.fingerprintPrefix)
            ? localized(
                "\(subject) runs with a different \(variable) than \(other)",
                "\(subject) corre con otro valor de \(variable) que \(other)")
            : localized(
                "\(subject) runs with \(variable)=\(value), but \(other) has \(reference.value)",
                "\(subject) corre con \(variable)=\(value), pero \(other) tiene \(reference.value)")
        let fix = localized(
            "unless a rollout is in progress, give all replicas the same `\(variable)`, and restart those that change. "
                + "Until then, results depend on the replica that does the work",
            "si no hay un despliegue en curso, configure el mismo `\(variable)` en todas las réplicas y reinicie las "
                + "que cambien. Hasta entonces, los resultados dependen de la réplica que haga el trabajo")
        let age = Duration.milliseconds(min(reference.uptime, deviating.map(\.uptime).max() ?? 0))
        return Finding(
            level: age < Self.maxRolloutTime ? .note : .problem, code: "replica_differs", service: service, text: text,
            fix: fix)
    }

    /// No rollout changes the currency, and the right value is known.
    private func currencyDifference(of service: String, _ code: String, expected: String) -> Finding {
        let text = localized(
            "\(service) runs with the currency \(code), but booking-intake has \(expected)",
            "\(service) corre con la moneda \(code), pero booking-intake tiene \(expected)")
        let setting = "`\(Currency.variable)=\(expected)`"
        let fix = localized(
            "set \(setting) for every replica of \(service), and restart it",
            "configure \(setting) en todas las réplicas de \(service) y reinícielo")
        return Finding(level: .problem, code: "currency_differs", service: service, text: text, fix: fix)
    }
}
