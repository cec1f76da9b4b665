import ArgumentParser
import CarameloConnections
import CarameloContract
import CarameloRuntime
import CarameloTime

/// The notifier service. It tells customers about outcomes and changes, and welcomes new customers, by e-mail.
@main
struct Notifier: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "notifier",
        abstract: "Notifies customers of outcomes and changes by e-mail.",
        discussion: Settings.help(
            port: 8085,
            more: [
                "SMTP_URL": "smtp[s]://[user:password@]host[:port][?starttls=required|opportunistic|never] (unset)",
                "MAIL_WITHOUT_SERVER":
                    "without SMTP_URL: wait leaves the mails in their queues; log logs and discards them (wait)",
                "SMTP_TOKEN_FILE":
                    "file with an OAuth access token (XOAUTH2), in place of a password; read for each mail (unset)",
                "MAIL_FROM":
                    "the airline's name and address, such as Caramelo <bookings@example.com>; needed with SMTP_URL (unset)",
                "MAIL_CONTACT": "contact for passengers: a phone number, a URL or a reply address (unset)",
                "MAIL_FOOTER":
                    "plain text at the end of every mail, such as check-in and baggage rules; \\n begins a new line (unset)",
                "MAIL_FOOTER_ES": "the footer of Spanish mails (MAIL_FOOTER)",
                "MAIL_FOOTER_EN": "the footer of English mails (MAIL_FOOTER)",
                "MAIL_HELO":
                    "name sent in EHLO (the host name if it is fully qualified, otherwise MAIL_FROM's domain)",
                "MAIL_CONNECTIONS": "maximum mails that a replica sends at a time, each on its own connection (8)",
                "MAIL_HOURLY_LIMIT":
                    "mails caused per address, hour and replica. Further confirmations, rejections and welcome mails "
                    + "become dead letters; requested changes and cancellations are deferred (500)",
                "MAIL_TEST_BOOKINGS": "1 also sends the mails of the verifier's and the benchmark's bookings (0)",
                "MAIL_COMMENT_URL":
                    "feedback page that confirmations link to, such as https://example.com/comment?id={request_id} (unset)",
                "NOTIFY_LOCALE": "language of the mails for bookings without a language: es or en (es)",
                "NOTIFY_TIME_ZONE": "time zone in the mails, except for places with their own zone (REPORT_TIME_ZONE)",
                "REPORT_TIME_ZONE": "time zone of all services (\(LocalClock.defaultName))",
            ]),
        version: Contract.version)

    func run() async {
        await runService("notifier", defaultPort: 8085) { service in
            let mail = try MailSettings(service.settings)
            if try MailWithoutServer(service.settings) == .wait, mail == nil { return .leavingMails(service) }
            let notifications = Notifications(
                mail: mail, intake: RemoteIntake(service),
                retrySchedule: service.retrySchedule, currency: service.settings.currency, logger: service.logger)
            // Workers that send mails mostly wait, so they share a thread.
            let thread: HandlerThread = notifications.mailer == nil ? .own : .executor(ConnectionThread(name: "work"))
            let mails = (QueueName.bookingMails + [QueueName.notifierWelcomes]).map { queue in
                var subscription = Subscription(
                    each: queue, reading: { try Notification($0) }, batchLimit: notifications.batchLimit,
                    workers: notifications.workers,
                    thread: thread, handle: notifications.handle)
                // A single mail usually fails because of its recipient. `MailServerMonitor` reports when all mails
                // fail.
                subscription.failuresAreStalls = false
                subscription.isLastResort = mail == nil
                return subscription
            }
            let health = Subscription(healthOf: .notifier, service, dependency: "mail") { health in
                await notifications.describe(&health)
                // The reply's stalls must agree with the state of the mail server.
                notifications.reportProgress(to: service.health)
            }
            return ServicePlan(
                mails + [health], prepare: { try await notifications.start(service) }, probe: notifications.probe,
                jobs: { notifications.jobs($0, peers: service.peers) },
                finish: { _ in await notifications.finish() },
                hangLimit: .seconds(notifications.mailer == nil ? 300 : 1_500))
        }
    }
}
