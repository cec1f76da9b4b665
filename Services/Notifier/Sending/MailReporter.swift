import CarameloContract
import CarameloLocking

/// Collects the results of mails and publishes them to booking-intake, which adds them to the bookings' histories.
/// Sending never waits for a report, so a report is lost if the buffer is full or the process dies.
final class MailReporter: Sendable {
    /// The reason that is reported for a mail that will be retried.
    static let deferredReason = "put_off"

    private let intake: any Intake
    /// The unpublished reports, grouped by mail. The reports of one mail are published in one message if they fit, so
    /// that no replica sees a trip as partly mailed.
    private let waiting = Locked<[[MailReport]]>([])
    /// The mails that have been reported as deferred. Only a mail's first deferral is reported.
    private let deferredIDs = Locked(Recent<String, Bool>())

    private static let capacity = 20_000

    init(_ intake: any Intake) { self.intake = intake }

    /// Queues a report for each booking that the mail is about. Welcome mails are not reported.
    /// - Parameter reason: why the mail was not sent; nil if it was sent.
    func add(_ notification: Notification, reason: String?) {
        guard notification.kind != .welcome else { return }
        if reason == Self.deferredReason {
            if deferredIDs.withLock({ $0[notification.id] }) == true { return }
            deferredIDs.withLock { $0[notification.id] = true }
        }
        let reports = notification.parts.map { part in
            MailReport(
                bookingNumber: part.booking.bookingNumber, requestID: part.booking.requestID, id: part.id,
                mail: Self.subject(of: part), at: intake.now, reason: reason)
        }
        let messages = stride(from: 0, to: reports.count, by: MailReports.maxCount).map {
            Array(reports[$0...].prefix(MailReports.maxCount))
        }
        waiting.withLock { if $0.count < Self.capacity { $0 += messages } }
    }

    /// Publishes all queued reports. Reports that the broker does not accept are kept for the next call.
    func publish() async {
        while true {
            let batch = waiting.withLock { waiting in
                var count = 0
                let batch = Array(
                    waiting.prefix { reports in
                        count += reports.count
                        return count <= MailReports.maxCount
                    })
                waiting.removeFirst(batch.count)
                return batch
            }
            if batch.isEmpty { return }
            guard await intake.publish(MailReports(mails: Array(batch.joined()))) else {
                waiting.withLock { $0.insert(contentsOf: batch, at: 0) }
                return
            }
        }
    }

    /// The kind of mail, as ``MailReport/mail`` names it.
    private static func subject(of notification: Notification) -> String {
        let booking = notification.booking
        if notification.kind == .resent { return "resent" }
        let isChange = booking.isReplaced || (booking.status == .confirmed && notification.kind != .outcome)
        return isChange ? "changed" : booking.status.rawValue
    }
}
