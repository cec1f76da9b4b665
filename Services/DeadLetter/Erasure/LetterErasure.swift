import CarameloAMQP
import CarameloContract
import CarameloRuntime

/// Searches the store for a person's letters, and purges them as ``ErasureRules`` decides.
struct LetterErasure: Sendable {
    let api: LetterAPI
    let fetcher: RecordFetcher

    private struct CompactionPending: Error {}
    private struct LettersWaiting: Error {}

    /// How long each step waits while the store is unavailable, for example during a compaction.
    private static let storeTimeout = Duration.seconds(120)

    func complete(_ erasure: CustomerForgotten, _ broker: BrokerAccess) async throws -> ErasureReply {
        if let purged = erasure.purged { return ErasureReply(erasure, purged: purged, letters: []) }
        try await awaitIngestion(broker)
        let (own, others) = try await letters(by: ErasureRules(erasure))
        CrashPoints.pass("searched:erasure")
        // A waiting message of release 1.4 has no author, and does not say whether it is a preview.
        guard let author = erasure.by else { return ErasureReply(erasure, purged: 0, letters: own + others) }
        let replaying = erasure.isPreview == true ? [] : try await purge(own, by: author)
        return ErasureReply(erasure, purged: own.count - replaying.count, letters: replaying + others)
    }

    /// Waits until the letters in the queue are stored. After an outage of this service, some may be the person's.
    private func awaitIngestion(_ broker: BrokerAccess) async throws {
        try await retryingWhileUnavailable {
            if await !broker.isIdle(QueueName.deadLetters) {
                throw DependencyUnavailable("the store", LettersWaiting())
            }
        }
        _ = await broker.flush(QueueName.deadLetters)
    }

    /// Purges letters, and waits until a compaction has removed them from the store.
    /// - Returns: the letters that stay, because their replay has begun since the search.
    private func purge(_ ids: [LetterID], by author: String) async throws -> [LetterID] {
        if ids.isEmpty { return [] }
        let action = Author(id: MessageID.random(), by: author, reason: "erasure")
        _ = try await retryingWhileUnavailable { try await api.purge(ids, by: action) }
        return try await retryingWhileUnavailable {
            let stored = try api.log.withState { state in state.indices(of: ids).map { state.letters[$0] } }
            guard stored.contains(where: { $0.resolvedAt == StoreState.purgeTime }) else { return stored.map(\.id) }
            throw DependencyUnavailable("compaction", CompactionPending())
        }
    }

    /// Returns the letters to purge and the letters to report, oldest first.
    private func letters(by rules: ErasureRules) async throws -> (own: [LetterID], others: [LetterID]) {
        try await retryingWhileUnavailable { try await api.catchUp() }
        var (own, others): ([LetterID], [LetterID]) = ([], [])
        var next: Int? = 0
        while let position = next {
            let (letters, messages, following) = try await retryingWhileUnavailable {
                let chunk = try api.log.withState { $0.versions(from: position) }
                let messages = try await fetcher.messages(at: chunk.letters.flatMap(\.records))
                return (chunk.letters, messages, chunk.next)
            }
            for letter in letters {
                let versions = letter.records.compactMap { messages[$0] }
                let verdict = rules.verdict(
                    on: versions, texts: letter.texts, routingKey: letter.routingKey, failedAt: letter.failedAt)
                switch verdict {
                case .purge where !letter.isReplaying: own.append(letter.id)
                case .purge, .report: others.append(letter.id)
                case .ignore: break
                }
                await Task.yield()
            }
            next = following
        }
        return (own, others)
    }

    private func retryingWhileUnavailable<Value>(_ read: () async throws -> Value) async throws -> Value {
        let deadline = ContinuousClock.now + Self.storeTimeout
        while true {
            try Task.checkCancellation()
            do {
                return try await read()
            } catch is DependencyUnavailable where .now < deadline {
                try await Task.sleep(for: .milliseconds(500))
            }
        }
    }
}
