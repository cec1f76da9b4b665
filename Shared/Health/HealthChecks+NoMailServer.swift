import CarameloContract

/// The findings about replicas of notifier that lack `SMTP_URL`.
extension HealthChecks {
    /// From this many messages on, the mails that wait for a server are a problem for the broker.
    private static let maxWaitingMails = 100_000

    /// Whether every replica of notifier leaves the mails in their queues.
    var doMailsWait: Bool {
        let all = replies.started(.notifier)
        return !all.isEmpty && all.allSatisfy(\.leavesMails)
    }

    /// There is no finding if all replicas log the mails, because an operator has asked for that.
    var mailFindings: [Finding] {
        if doMailsWait { return [waitingMails] }
        let all = replies.started(.notifier)
        let hasSender = all.contains { $0.hasMailServer == true }
        let leaving = all.filter(\.leavesMails)
        let logging = all.filter { $0.hasMailServer == false && !$0.leavesMails }
        let discards = localized(
            "and logs mails instead of sending them (MAIL_WITHOUT_SERVER=log), unlike other replicas",
            "y registra los correos en vez de enviarlos (MAIL_WITHOUT_SERVER=log), a diferencia de otras"
        )
        let leaves = localized("so only the other replicas take mails", "así que solo las otras réplicas toman correos")
        return [
            hasSender || !leaving.isEmpty ? difference(of: logging, discards) : nil,
            hasSender ? difference(of: leaving, leaves) : nil,
        ].compactMap(\.self)
    }

    private var waitingMails: Finding {
        let counted = HealthStep.mails.queues.filter { queues[$0]?.messages != nil }
        let text = localized(
            "notifier has no SMTP_URL, so no mail is sent", "notifier no tiene SMTP_URL, así que no se envían correos")
        let fix = localized(
            "set `SMTP_URL` and `MAIL_FROM`, and restart notifier; the waiting mails are then sent. "
                + "To log and discard all mails instead, set `MAIL_WITHOUT_SERVER=log`",
            "configure `SMTP_URL` y `MAIL_FROM`, y reinicie notifier; luego se envían los correos que esperan. "
                + "Para registrar y descartar todos los correos, configure `MAIL_WITHOUT_SERVER=log`")
        return Finding(
            level: messages(in: counted) ?? 0 < Self.maxWaitingMails ? .note : .problem, code: "mails_wait",
            service: HealthReporter.notifier.rawValue, text: text + backlog(in: counted), fix: fix)
    }

    /// Nil if `replicas` is empty.
    private func difference(of replicas: [ServiceHealth], _ consequence: String) -> Finding? {
        guard
            let subject = describe(.notifier, where: { one in replicas.contains { $0.replica?.id == one.id } })?.subject
        else { return nil }
        let fix = localized(
            "give all replicas of notifier the same `SMTP_URL`, or stop the replicas that lack it. "
                + "During a rollout that adds or removes the setting, wait",
            "configure el mismo `SMTP_URL` en todas las réplicas de notifier, o detenga las que no lo tienen. "
                + "Durante un despliegue que agrega o quita la variable, espere")
        return Finding(
            level: .problem, code: "smtp_url_differs", service: HealthReporter.notifier.rawValue,
            text: subject + localized(": no SMTP_URL, ", ": sin SMTP_URL, ") + consequence, fix: fix)
    }
}

extension ServiceHealth {
    fileprivate var leavesMails: Bool { dependencies.first?.usage?.leavesMails == true }
}
