import CarameloAMQP
import CarameloContract
import CarameloRuntime
import Logging

/// Consumes the queue `dead-letters`. Each letter, and each report of a successful replay, is appended to the log
/// before it is acknowledged.
struct LetterIngester: Sendable {
    private let log: ReplicatedLog
    private let logger: Logger
    private let counters = LetterCounters()
    /// The maximum total size of the bodies in one append. A larger body is appended alone.
    private static let maxChunkBytes = 4 << 20
    /// The exchange of the longest retry delay, to which letters are deferred while the store is full.
    private let delay: String
    private let budget: DeferralBudget

    /// - Parameter deferralLimit: the maximum total size of the letters that this process defers, in bytes.
    init(log: ReplicatedLog, service: ServiceContext, deferralLimit: Int) {
        self.log = log
        logger = service.logger
        let longest = service.retrySchedule.delays.last
        delay = longest?.name ?? ""
        budget = DeferralBudget(limit: deferralLimit, delay: .milliseconds(longest?.milliseconds ?? 0))
    }

    /// Throws while the store is full and the deferral budget is exhausted. Letters must then stay in their queue,
    /// because each redelivery would count against the delivery limit.
    func checkCapacity() throws {
        if budget.isExhausted, try log.isFull { throw DependencyUnavailable("the store", DeferralBudget.Exhausted()) }
    }

    /// Stores a batch of deliveries.
    ///
    /// While the store is full, new letters are deferred. This lets the replay reports behind them be stored, which
    /// resolves letters and eventually frees memory. Once the deferral budget is exhausted, all messages stay in the
    /// queue (backpressure).
    /// - Throws: `DependencyUnavailable` while the store can't be written, or while letters must stay in the queue.
    func ingest(_ batch: [Delivery]) async throws -> [Disposition] {
        guard try log.isFull else {
            budget.recordFreeSpace()
            return try await store(batch)
        }
        let deferrals = try batch.map(deferral)
        // A returning letter was already charged to the budget when it was first deferred.
        let added = zip(batch, deferrals).compactMap { $0.wasDeferred ? nil : $1?.message.sizeWithHeaders }
        if deferrals.contains(where: { $0 != nil }), !budget.spend(added.reduce(0, +)) {
            throw DependencyUnavailable("the store", DeferralBudget.Exhausted())
        }
        var dispositions = try await store(zip(batch, deferrals).compactMap { $1 == nil ? $0 : nil })[...]
        let count = deferrals.count { $0 != nil }
        if count > 0 {
            logger.warning(
                "letters are deferred: the store has reached DEAD_LETTER_MEMORY, or 1 GiB on disk",
                metadata: ["count": "\(count)"])
        }
        return deferrals.map { message in message.map { Disposition.done([$0]) } ?? dispositions.removeFirst() }
    }

    /// Returns the message that redelivers a letter after the longest retry delay. Returns `nil` for duplicates and
    /// replay reports, which are never deferred.
    private func deferral(_ delivery: Delivery) throws -> OutgoingMessage? {
        // After a deferral, a forged report would appear to come from a Caramelo service.
        if delivery.message.type == MessageType.replayed { return nil }
        let letter = Letter(delivery.trusted, exchange: delivery.exchange, routingKey: delivery.routingKey)
        let isNeverDuplicate = Self.isNeverDuplicate(delivery)
        if try isKnown(letter), !isNeverDuplicate { return nil }
        var message = (isNeverDuplicate ? letter.withRandomID : letter).truncated.stored
        message.headers["x-death"] = nil
        _ = message.shedHeaders { $0.hasPrefix("caramelo-") }
        return OutgoingMessage(to: delay, routingKey: QueueName.deadLetters, message: message)
    }

    private func isKnown(_ letter: Letter) throws -> Bool { try log.withState { $0.letterIndex[letter.id] != nil } }

    private func store(_ batch: [Delivery]) async throws -> [Disposition] {
        // Split a large batch, because several copies of each body stay in memory until its record is read back.
        if batch.count > 1, batch.reduce(0, { $0 + $1.body.count }) > Self.maxChunkBytes {
            let half = batch.count / 2
            return try await store(Array(batch[..<half])) + store(Array(batch[half...]))
        }
        return zip(batch, try await append(batch)).map { delivery, outcome in
            guard let opened = outcome.opened else { return .done() }
            if outcome.affected > 0 { report(opened) }
            return .done([.event(opened, causedBy: delivery, isConsumedInternally: false)])
        }
    }

    private func append(_ batch: [Delivery]) async throws -> [StoreState.Outcome] {
        var known: Set<LetterID> = []
        let letters = try batch.map { try letter($0, &known) }
        let records = try zip(batch, letters).map { delivery, letter -> LogRecord? in
            guard let letter else {
                let headers = delivery.message.headers
                return LogRecord.replayed(
                    headers[FailureHeader.letter]?.text ?? "", in: headers[FailureHeader.replay]?.text ?? "")
            }
            if try duplicatesOpenLetter(letter, delivery) { return nil }
            // The failure time distinguishes a new failure from a redelivery. If the time is missing, use the broker's
            // redelivered flag.
            let isTimed = delivery.trusted.headers[FailureHeader.failedAt] != nil
            return .letter(letter, isRedelivered: delivery.isRedelivered && !isTimed)
        }
        var appended = try await log.append(records.compactMap(\.self))[...]
        var outcomes = records.map { $0 == nil ? StoreState.Outcome() : appended.removeFirst() }
        for case (let letter?, let outcome) in zip(letters, outcomes) where outcome.isNew { report(letter.line) }
        // Another replica may have just stored an identical letter. Letters without a `message_id` are never
        // duplicates, so append such a letter again, which gives it a random id.
        let raced = batch.indices.filter {
            letters[$0] != nil && Self.isNeverDuplicate(batch[$0]) && !outcomes[$0].isNew
        }
        guard !raced.isEmpty else { return outcomes }
        for (index, again) in zip(raced, try await append(raced.map { batch[$0] })) { outcomes[index] = again }
        return outcomes
    }

    /// Whether the letter is another copy of an open letter. Such a copy is not appended, because repeating one message
    /// would otherwise fill the disk. A repeated delivery is still appended, because its first record may not be
    /// durable yet.
    private func duplicatesOpenLetter(_ letter: Letter, _ delivery: Delivery) throws -> Bool {
        if delivery.isRepeat || letter.replay != nil || Self.isNeverDuplicate(delivery) { return false }
        return try log.withState { $0.isOpen(letter.id) }
    }

    /// Whether this is the first delivery of a message that has neither a `message_id` nor a letter id. Such a message
    /// is never deduplicated.
    private static func isNeverDuplicate(_ delivery: Delivery) -> Bool {
        !delivery.isRepeat && MessageID.ifSet(delivery.message.messageID) == nil
            && delivery.trusted.headers[FailureHeader.letter] == nil
    }

    /// Returns the letter in a delivery, or `nil` for the report of a successful replay.
    /// - Parameter known: the ids of the earlier letters in the batch.
    private func letter(_ delivery: Delivery, _ known: inout Set<LetterID>) throws -> Letter? {
        if delivery.message.type == MessageType.replayed, delivery.isFromDefaultExchange { return nil }
        var letter = Letter(delivery.trusted, exchange: delivery.exchange, routingKey: delivery.routingKey)
        if try Self.isNeverDuplicate(delivery) && (known.contains(letter.id) || isKnown(letter)) {
            letter = letter.withRandomID
        }
        known.insert(letter.id)
        return letter.withPackagingHint.truncated
    }

    private func report(_ letter: LetterLine) {
        logger.info(
            "dead letter",
            metadata: [
                "id": "\(letter.id)", "queue": "\(letter.queue)", "reason": "\(letter.reason)",
                "given_up_by": "\(letter.service ?? "-")", "attempts": "\(letter.attempts)",
                "message_id": "\(letter.messageID ?? "-")",
            ])
        counters.count(queue: letter.queue, reason: letter.reason)
    }

    private func report(_ group: LetterGroupOpened) {
        logger.warning(
            "dead letters of a new kind",
            metadata: [
                "group": "\(group.group)", "letter": "\(group.letter)", "queue": "\(group.queue)",
                "reason": "\(group.reason)", "given_up_by": "\(group.service ?? "-")", "error": "\(group.signature)",
            ])
    }
}
