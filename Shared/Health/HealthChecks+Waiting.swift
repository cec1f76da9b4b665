import CarameloContract
import CarameloLanguages

/// Counts of pending bookings, commands, outdated offers, dead letters, quarantined messages and retries, and the
/// findings about them.
extension HealthChecks {
    /// A command about an unknown booking waits this many seconds for its request before it is due.
    private static let requestWaitSeconds = 36

    var pending: HealthReport.Waiting { waiting(\.pending, in: .bookingIntake) }
    var commands: HealthReport.Waiting { waiting(\.commands, in: .bookingIntake) }
    var letters: HealthReport.Waiting { waiting(\.letters, in: .deadLetter) }
    var quarantined: HealthReport.Waiting { HealthReport.Waiting(count: messages(in: quarantines)) }
    var retries: HealthReport.Waiting { HealthReport.Waiting(count: messages(in: retryQueues)) }

    var waitingFindings: [Finding] {
        [overdueBooking, outdatedOffers, overdueCommand, openLetters, quarantinedMessages, retriedMessages]
            .compactMap(\.self)
    }

    private func waiting(
        _ kind: KeyPath<ServiceHealth, ServiceHealth.Waiting?>, in reporter: HealthReporter
    ) -> HealthReport.Waiting {
        guard let health = replies.backlogs(of: reporter), let waiting = health[keyPath: kind] else { return .init() }
        let seconds = waiting.since.map { max(0, Int(health.at.milliseconds - $0.milliseconds) / 1_000) }
        return HealthReport.Waiting(
            count: waiting.count, since: waiting.since, seconds: seconds, oldest: waiting.oldest)
    }

    /// The severity of overdue work; nil if nothing is overdue. It is only a note if the backlog has progressed since
    /// the earlier reply.
    private func level(of kind: KeyPath<ServiceHealth, ServiceHealth.Waiting?>, grace: Int = 0) -> Finding.Level? {
        let now = waiting(kind, in: .bookingIntake)
        guard let seconds = now.seconds, seconds >= grace + ServiceHealth.stallSeconds else { return nil }
        guard let before = replies.earlier?[keyPath: kind] else { return .problem }
        return Self.hasProgressed(from: before, to: now) ? .note : .problem
    }

    private static func hasProgressed(from before: ServiceHealth.Waiting, to now: HealthReport.Waiting) -> Bool {
        if now.oldest != nil { return now.oldest != before.oldest }
        // Commands and offers have no id, so compare their age, which is rounded to seconds. If the age shows no
        // progress, the count must have dropped substantially, because a few items can overtake a stuck item.
        if let old = before.since, let new = now.since, new >= old.advanced(bySeconds: 2) { return true }
        return (before.count ?? 0) - (now.count ?? .max) >= 100
    }

    /// - Parameter fix: the advice for work that makes no progress, unless a lock explains the wait.
    private func overdue(_ code: String, _ level: Finding.Level, _ text: String, _ fix: String) -> Finding {
        if level == .note {
            let fix = localized("none: the backlog is being processed", "nada: lo acumulado se está procesando")
            return Finding(level: level, code: code, service: nil, text: text, fix: fix)
        }
        return Finding(level: level, code: code, service: nil, text: text + (lock?.clause ?? ""), fix: lock?.fix ?? fix)
    }

    private var overdueBooking: Finding? {
        guard let level = level(of: \.pending), let age = pending.age else { return nil }
        let id = pending.oldest ?? "ID"
        let text = localized(
            "the oldest pending booking has waited for \(age)", "la reserva pendiente más antigua espera hace \(age)")
        let isBlocked = [HealthStep.pricing, .confirmation].contains { step($0).state.isProblem }
        let fix =
            if isBlocked {
                localized(
                    "fix pricing and confirmation; the booking then resumes automatically",
                    "resuelva primero precios y confirmación; luego continúa sola")
            } else {
                localized(
                    "`bookings status \(id)` shows what it waits for. Replay its dead letter, if it has one. "
                        + "A lost message is sent again after two to four minutes",
                    "`bookings status \(id)` dice qué espera. Si tiene un mensaje fallido, reenvíelo. "
                        + "Un mensaje perdido se envía de nuevo entre dos y cuatro minutos después")
            }
        return overdue("booking_waits", level, text, fix)
    }

    private var outdatedOffers: Finding? {
        let offers = waiting(\.offers, in: .bookingIntake)
        guard let level = level(of: \.offers), let age = offers.age else { return nil }
        let count = offers.count.map { " (\(formatter.count($0)))" } ?? ""
        let text = localized(
            "flights or destinations\(count) have waited up to \(age) for pricing: former prices stay on sale, "
                + "new flights are not on sale, and the commands that changed them get no reply",
            "hay vuelos o destinos\(count) que esperan a pricing desde hace \(age): siguen a la venta los precios "
                + "anteriores, los vuelos nuevos no se venden, y las órdenes que los cambiaron quedan sin respuesta")
        let fix = localized(
            "start pricing, or complete its upgrade. Otherwise, search booking-intake's log for "
                + "`background work fails`. The work then resumes automatically",
            "inicie pricing, o complete su actualización. Si no, busque `background work fails` en el registro de "
                + "booking-intake. Luego el trabajo continúa solo")
        return overdue("offers_outdated", level, text, fix)
    }

    private var levelOfCommands: Finding.Level? {
        if let level = level(of: \.due) { return level }
        guard let level = level(of: \.commands, grace: Self.requestWaitSeconds) else { return nil }
        // These commands are waiting for their requests. A stuck backlog of requests has its own finding.
        return step(.requests).state == .busy || self.level(of: \.pending) == .note ? .note : level
    }

    private var overdueCommand: Finding? {
        guard let level = levelOfCommands, let age = commands.age else { return nil }
        let text = localized("the oldest command has waited for \(age)", "la orden más antigua espera hace \(age)")
        let fix = localized(
            "a command waits for its pending booking, or for a backlog of requests. "
                + "If there is neither, search booking-intake's log for `set aside` and `message failed`",
            "una orden espera a su reserva pendiente o a las solicitudes acumuladas. "
                + "Si no las hay, busque `set aside` y `message failed` en el registro de booking-intake")
        return overdue("command_waits", level, text, fix)
    }

    /// This is only a note, because a publisher's typo is enough to cause a dead letter, and other work continues.
    private var openLetters: Finding? {
        guard let count = letters.count, count > 0 else { return nil }
        let text =
            count == 1
            ? localized("1 dead letter is open", "hay 1 mensaje fallido abierto")
            : localized(
                "\(formatter.count(count)) dead letters are open",
                "hay \(formatter.count(count)) mensajes fallidos abiertos")
        let fix = localized(
            "`dead-letter summary` shows what failed and why; replay or discard the letters",
            "`dead-letter summary` dice qué falló y por qué; reenvíe o descarte cada uno")
        return Finding(level: .note, code: "open_letters", service: nil, text: text, fix: fix)
    }

    private var quarantinedMessages: Finding? {
        guard let counts = messageCounts(quarantines) else { return nil }
        let text = localized("messages are in quarantine: \(counts)", "hay mensajes en cuarentena: \(counts)")
        let fix = localized(
            "their consumer was lost three times, so look for crashes in its log. A separate process handles them",
            "su consumidor se perdió tres veces: busque caídas en su registro. Un proceso aparte los atiende")
        return Finding(level: .note, code: "quarantine", service: nil, text: text, fix: fix)
    }

    private var retriedMessages: Finding? {
        guard let counts = messageCounts(retryQueues) else { return nil }
        let text = localized("messages wait for a retry: \(counts)", "hay mensajes por reintentar: \(counts)")
        let fix = localized(
            "they are retried automatically; `message failed` in the services' logs shows the error",
            "se reintentan solos; `message failed` en los registros de los servicios indica el error")
        return Finding(level: .note, code: "retries", service: nil, text: text, fix: fix)
    }

    /// A list such as `3 in retry.30s, 1 in retry.2min`; nil if none of the queues is known to have a message.
    private func messageCounts(_ names: [String]) -> String? {
        let parts = names.compactMap { name -> String? in
            guard let count = queues[name]?.messages, count > 0 else { return nil }
            return "\(formatter.count(count)) \(localized("in", "en")) \(name)"
        }
        return parts.isEmpty ? nil : parts.joined(separator: ", ")
    }
}
