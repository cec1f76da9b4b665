import CarameloContract

/// Findings about events that do not reach a publisher or another listener.
extension HealthChecks {
    private typealias Refusal = ServiceHealth.Refusal

    var listenerFindings: [Finding] {
        let intake = replies.byService[.bookingIntake] ?? []
        // A publisher has a routing key for each status, but only one queue.
        var named: Set<String> = []
        let refused = (intake.compactMap(\.refusals).first ?? []).compactMap { refusal -> Finding? in
            guard let fault = refusal.publisherQueue else { return refusingListener(refusal) }
            let name = PublisherQueue.publisher(inKey: refusal.routingKey)
            guard named.insert(name).inserted else { return nil }
            return fault == .missing ? missingQueue(of: name, refusal.since) : refusingQueue(of: name, refusal.since)
        }
        return refused + (intake.compactMap(\.expired).first ?? []).map(expiredEvents)
    }

    private func missingQueue(of name: String, _ since: Timestamp) -> Finding {
        let queue = PublisherQueue.name(of: name)
        let text = localized(
            "the events of the publisher \(name) have reached no queue since \(since): \(queue) does not exist",
            "los eventos del canal \(name) no llegan a ninguna cola desde \(since): \(queue) no existe")
        let advice = localized(
            "run `bookings broker setup`; the events are kept for a week, and follow once the queue exists. "
                + "If the publisher has left, run `bookings publisher remove \(name)`",
            "ejecute `bookings broker setup`; los eventos se guardan una semana, y se entregan cuando exista la cola. "
                + "Si el canal ya no vende, ejecute `bookings publisher remove \(name)`")
        return Finding(level: .problem, code: "outcome_queue_missing", service: nil, text: text, fix: advice)
    }

    /// This is only a note, because any publisher can fill its own queue, and no other work waits for that queue.
    private func refusingQueue(of name: String, _ since: Timestamp) -> Finding {
        let queue = PublisherQueue.name(of: name)
        let text = localized(
            "the events of the publisher \(name) have waited since \(since): \(queue) is full, has no binding or "
                + "does not respond",
            "los eventos del canal \(name) esperan desde \(since): \(queue) está llena, no tiene enlace o no responde")
        let advice = localized(
            "if `bookings publisher list` shows unread outcomes, tell the publisher to read them. "
                + "Otherwise run `bookings broker setup`. The events are kept for a week",
            "si `bookings publisher list` muestra resultados sin leer, pida al canal que los lea. "
                + "Si no, ejecute `bookings broker setup`. Los eventos se guardan una semana")
        return Finding(level: .note, code: "listener_refuses", service: nil, text: text, fix: advice)
    }

    private func refusingListener(_ refusal: Refusal) -> Finding {
        let key = refusal.routingKey
        let text = localized(
            "a listener's queue has refused events of \(refusal.exchange) with the key \(key) since \(refusal.since)",
            "la cola de un suscriptor rechaza eventos de \(refusal.exchange) con la clave \(key) desde \(refusal.since)"
        )
        let advice = localized(
            "`rabbitmqctl list_bindings` shows the queue. When the queue has room and responds, "
                + "the events are published again",
            "`rabbitmqctl list_bindings` muestra la cola. Cuando tenga espacio y responda, "
                + "los eventos se publican de nuevo")
        return Finding(level: .note, code: "listener_refuses", service: nil, text: text, fix: advice)
    }

    /// Like other losses, this is only a note, because the services cannot tell when the listener has caught up.
    private func expiredEvents(_ expired: Refusal) -> Finding {
        let key = expired.routingKey
        let text = localized(
            "events of \(expired.exchange) with the key \(key) were refused for a week, and have been deleted; "
                + "the oldest had waited since \(expired.since)",
            "se borraron eventos de \(expired.exchange) con la clave \(key), rechazados durante una semana; "
                + "el más antiguo esperaba desde \(expired.since)")
        let advice = localized(
            "when the queue takes events again, run `booking-intake --publish-since` with an earlier time, or tell "
                + "the listener to reconcile its bookings. This note remains for a day",
            "cuando la cola vuelva a aceptar eventos, ejecute `booking-intake --publish-since` con una hora anterior, "
                + "o pida al suscriptor que concilie sus reservas. Esta nota permanece un día")
        return Finding(level: .note, code: "events_expired", service: nil, text: text, fix: advice)
    }
}
