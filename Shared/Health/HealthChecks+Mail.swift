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
        return ("mails_fail", fix)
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
