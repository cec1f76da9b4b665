import CarameloContract

/// The state of the mail server, and the advice for replicas of notifier that it refuses.
///
/// One replica sends nearly all mails, so the other replicas report no problem even if the server would refuse them too.
extension HealthChecks {
    /// The replicas' views that determine the state of the mail server.
    var mailServers: [ServiceHealth.Dependency] {
        // A replica without a mail server counts only if no replica has one.
        let all = replies.byService[.notifier] ?? []
        let configured = all.filter { $0.hasMailServer == true }
        let views = (configured.isEmpty ? all : configured).compactMap(\.dependencies.first)
        if refusedViews.isEmpty || doesAnotherReplicaSend || views.allSatisfy({ $0.problem != nil }) { return views }
        // The state is unknown until the replica that has taken over sends a mail, or confirms the failure.
        return refusedViews.count > 1 ? refusedViews : []
    }

    /// The code and the advice for the finding about failing replicas; nil unless the mail server refuses one of them.
    var mailRefusal: (code: String, fix: String)? {
        if refusedViews.isEmpty { return nil }
        if doesAnotherReplicaSend {
            let fix = localized(
                "other replicas send the mails. Check this replica's `SMTP_URL`, its login, and whether the mail "
                    + "server accepts its host. After the repair, the replica resumes automatically",
                "otras réplicas envían los correos. Revise `SMTP_URL` de esta réplica, su usuario, y si el servidor de "
                    + "correo acepta su host. Tras la corrección, la réplica continúa sola")
            return ("not_ready", fix)
        }
        let fix = localized(
            "check the mail server and the account in `SMTP_URL`. Another replica tries the next mails, "
                + "which shows whether the server refuses all replicas",
            "revise el servidor de correo y la cuenta de `SMTP_URL`. Otra réplica intenta los siguientes correos, "
                + "lo que muestra si el servidor rechaza a todas")
        return ("mails_fail", addressAdvice ?? fix)
    }

    /// The advice while no mail is accepted, if wrong addresses would explain the failures of every replica.
    var addressAdvice: String? {
        let failing = allViews.filter { $0.problem != nil }
        guard !failing.isEmpty, failing.allSatisfy({ $0.usage?.suspectsAddresses == true }) else { return nil }
        return localized(
            "the server has refused all recent recipients. Check the addresses of the latest bookings, and correct "
                + "those that are mistyped; the next accepted mail clears this finding. If the addresses are right, "
                + "ask the provider why it refuses them",
            "el servidor rechazó a todos los destinatarios recientes. Revise las direcciones de las últimas reservas "
                + "y corrija las mal escritas; el siguiente correo aceptado elimina este aviso. Si son correctas, "
                + "pregunte al proveedor por qué las rechaza")
    }

    private var allViews: [ServiceHealth.Dependency] {
        replies.started(.notifier).filter { $0.hasMailServer == true }.compactMap(\.dependencies.first)
    }

    /// The views of the replicas that reach the mail server, but whose mails all fail.
    private var refusedViews: [ServiceHealth.Dependency] {
        allViews.filter { $0.problem != nil && $0.usage?.failingMilliseconds != nil }
    }

    /// Whether a replica has sent a mail since the failures began.
    private var doesAnotherReplicaSend: Bool {
        let duration = refusedViews.compactMap(\.usage?.failingMilliseconds).max() ?? 0
        return allViews.contains { $0.hasSucceeded(withinMilliseconds: duration) }
    }
}

extension HealthReplies {
    /// The replies, in which a replica of notifier has only a note if its mails fail because of their addresses.
    var withoutAddressFailures: Self {
        var replies = self
        let views = byService[.notifier]?.compactMap(\.dependencies.first) ?? []
        replies.byService[.notifier] = byService[.notifier]?.map { health in
            guard let server = health.dependencies.first, server.failsForAddresses(beside: views) else { return health }
            var health = health
            health.dependencies[0] = .init(server.name, problem: nil, note: "it refused the last recipients")
            health.dependencies[0].usage = .init(isConfigured: true)
            health.stalls?.removeAll { $0.queue == QueueName.notifierSettled }
            return health
        }
        return replies
    }
}
