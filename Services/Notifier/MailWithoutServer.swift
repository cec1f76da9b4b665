import CarameloContract
import CarameloRuntime
import Logging
import Metrics

/// The setting `MAIL_WITHOUT_SERVER`: what a replica does while `SMTP_URL` is not set.
enum MailWithoutServer: String, CaseIterable {
    /// The replica takes no mails.
    case wait
    /// The replica logs each mail and acknowledges it unsent.
    case log

    init(_ settings: Settings) throws(ConfigurationError) {
        self = try settings.choice("MAIL_WITHOUT_SERVER")
    }

    /// The mail server in the replica's health replies.
    var server: ServiceHealth.Dependency {
        let effect = self == .wait ? "this replica takes no mails" : "mails are only logged"
        var server = ServiceHealth.Dependency("mail", problem: nil, note: "SMTP_URL is not set: " + effect)
        server.usage = ServiceHealth.Usage(isConfigured: false, leavesMails: self == .wait)
        return server
    }
}

extension ServicePlan {
    /// The plan of a replica that consumes no queue of mails. It replies to health queries, and exports the size of the
    /// backlog.
    static func leavingMails(_ service: ServiceContext) -> ServicePlan {
        service.logger.warning(
            "SMTP_URL is not set, so mails wait in the broker: set SMTP_URL and MAIL_FROM, or MAIL_WITHOUT_SERVER=log")
        let health = Subscription(healthOf: .notifier, service, dependency: "mail") {
            $0.dependencies.append(MailWithoutServer.wait.server)
        }
        return ServicePlan([health], jobs: { [backlogJob($0)] })
    }

    private static func backlogJob(_ broker: some BackgroundBroker) -> BackgroundJob {
        BackgroundJob("waiting mails", every: .seconds(5), startsAtOnce: true) {
            var total = 0
            // An empty queue without a consumer has no count, because a queue without a leader looks the same.
            for queue in QueueName.bookingMails + [QueueName.notifierWelcomes] {
                total += await broker.waiting(in: queue) ?? 0
            }
            Gauge(label: "caramelo.waiting.mails").record(total)
        }
    }
}
