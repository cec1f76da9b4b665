import CarameloContract

/// The state of the mail server, and the findings about replicas of notifier that cannot send mails.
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
        return ("mails_fail", fix)
    }

    /// Whether no replica takes mails, because the replicas with a mail server have just ended.
    var areMailsHeldBack: Bool {
        let all = replies.started(.notifier)
        return !all.contains { $0.hasMailServer == true }
            && all.contains { $0.dependencies.first?.usage?.isOnStandby == true }
    }

    var mailFindings: [Finding] {
        let all = replies.started(.notifier)
        let lacking = all.filter { $0.hasMailServer == false }
        guard areMailsHeldBack || all.contains(where: { $0.hasMailServer == true }),
            let subject = describe(.notifier, where: { one in lacking.contains { $0.replica?.id == one.id } })?.subject
        else { return [] }
        let text = subject + localized(": no SMTP_URL", ": sin SMTP_URL") + consequence(for: lacking)
        let fix = localized(
            "give all replicas of notifier the same `SMTP_URL`, or stop the replicas that lack it. "
                + "During a rollout that adds or removes the setting, wait",
            "configure el mismo `SMTP_URL` en todas las réplicas de notifier, o detenga las que no lo tienen. "
                + "Durante un despliegue que agrega o quita la variable, espere")
        return [
            Finding(
                level: .problem, code: "smtp_url_differs", service: HealthReporter.notifier.rawValue,
                text: text, fix: fix)
        ]
    }

    private func consequence(for lacking: [ServiceHealth]) -> String {
        let seconds = ServiceHealth.Usage.standbySeconds
        if areMailsHeldBack {
            return localized(
                ", and the last replica with a mail server has ended. Mails wait \(seconds) s for its return, "
                    + "and are then only logged",
                ", y terminó la última réplica con servidor de correo. Los correos esperan \(seconds) s su regreso, "
                    + "y luego solo se registran")
        }
        if lacking.contains(where: { $0.dependencies.first?.usage == nil }) {
            return localized(
                ", unlike other replicas. Up to release 1.3, such a replica discards the mails that it receives",
                ", a diferencia de otras réplicas. Hasta la versión 1.3, tal réplica descarta los correos que recibe")
        }
        return localized(
            ", so only the other replicas take mails", ", así que solo las otras réplicas toman correos")
    }

    private var allViews: [ServiceHealth.Dependency] {
        replies.started(.notifier).filter { $0.hasMailServer == true }.compactMap(\.dependencies.first)
    }

    /// The views of the replicas that reach the mail server, but whose mails all fail.
    private var refusedViews: [ServiceHealth.Dependency] {
        allViews.filter { $0.problem != nil && $0.usage?.failingMilliseconds != nil }
    }

    /// Whether a replica has sent a mail since the failures began. A replica of 1.3 does not tell, and is trusted.
    private var doesAnotherReplicaSend: Bool {
        let duration = refusedViews.compactMap(\.usage?.failingMilliseconds).max() ?? 0
        return allViews.contains {
            $0.hasSucceeded(withinMilliseconds: duration) || $0.usage == nil && $0.problem == nil
        }
    }
}
