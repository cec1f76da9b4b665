import CarameloPostgres
import CarameloRuntime
import Logging

/// The transactional outbox, which ``OutboxRelay`` describes.
///
/// The outbox of confirmations is the table `announcements`. Each row lists the numbers of a batch of bookings whose
/// events await a publisher confirm. The events are not stored, because they can be reproduced from the bookings.
struct Outbox: Sendable {
    let database: Database

    /// Deletes the batches whose events have all been confirmed. The commit is asynchronous: after a crash some
    /// outcomes are published again, which is harmless.
    /// - Parameter numbers: the bookings whose events the broker has confirmed.
    func delete(outcomes numbers: [Int]) async {
        let published = PostgresBinding(.ints(numbers))
        do {
            try await database.run(
                """
                DELETE FROM announcements USING (SELECT set_config('synchronous_commit', 'off', true)) AS asynchronous
                WHERE first_number = ANY(\(published)::bigint[]) AND numbers <@ \(published)::bigint[]
                """)
        } catch {
            database.logger.debug(
                "could not delete published outcomes from the outbox", metadata: ["error": "\(error)"])
        }
    }

    /// The same dispositions, whose first message deletes the outcomes once the broker has confirmed all messages.
    func deleting(outcomes numbers: [Int], afterConfirmOf dispositions: [Disposition]) -> [Disposition] {
        var dispositions = dispositions
        for case (let index, .done(var messages, let replies)) in dispositions.enumerated() where !messages.isEmpty {
            messages[0] = messages[0].then { await delete(outcomes: numbers) }
            dispositions[index] = .done(messages, replies: replies)
            break
        }
        return dispositions
    }

    /// The bookings of up to 20 batches that have been in the outbox for longer than `age`.
    func outcomes(olderThan age: Duration) async throws -> [StoredBooking] {
        try await BookingRows.select(
            where: """
                number = ANY(ARRAY(
                    SELECT unnest(numbers) FROM (SELECT numbers FROM announcements WHERE since < \(ago: age)
                        ORDER BY first_number LIMIT 20) late))
                ORDER BY b.number
                """, in: database)
    }
}
