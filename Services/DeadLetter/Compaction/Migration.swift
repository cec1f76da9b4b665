import CarameloAMQP
import CarameloContract
import CarameloRuntime
import Glibc

/// Copies letters with their history into the current generation, from another broker or from an orphaned generation.
///
/// A migration appends only the letters that the log does not have yet, so it can be interrupted at any time and run
/// again.
struct Migration {
    let old: [AMQPAddress]
    let new: [AMQPAddress]
    /// Called with the number of letters copied so far, and the total.
    var progress: (Int, Int) -> Void = { _, _ in }

    /// An error that tells the operator why the migration failed, and what to do.
    struct Refused: Error, CustomStringConvertible {
        let description: String
        init(_ description: String) { self.description = description }
    }

    /// Copies the letters from the old broker, where dead-letter must have been stopped.
    /// - Returns: the number of letters at the old broker, and the number that had to be copied.
    func run() throws -> (letters: Int, copied: Int) {
        try requireOldStoreIdle()
        guard let generation = try currentGeneration(at: old) else {
            throw Refused("dead-letter has never run at the old broker: it has no letters")
        }
        let result = try copy(generation, because: "the letters moved to another broker")
        try requireOldStoreIdle()
        return result
    }

    /// Copies the letters of one generation. Replays that are running in that generation are copied as stopped.
    /// - Parameter reason: the reason that is recorded for stopping these replays.
    func copy(_ generation: LogGeneration, because reason: String) throws -> (letters: Int, copied: Int) {
        var source = try readState(of: generation, at: old)
        var copied = 0
        // The results of outstanding replays will never reach the target, so reopen their letters.
        source.end = nil
        for replay in source.replays {
            let step = ReplayStep(replay: replay.id, number: replay.step)
            let author = Author(id: MessageID.random(), by: "dead-letter migrate", reason: reason)
            _ = source.apply(.lost(before: step, reason: reason), position: 0)
            if replay.state == .running { _ = source.apply(.action(.pause, author, step.headers), position: 0) }
        }
        // Retry, because a compaction may replace the target meanwhile.
        for _ in 0..<10 {
            guard let target = try currentGeneration(at: new) else {
                throw Refused("dead-letter has not run at the new broker yet: start it there first")
            }
            if target == generation { throw Refused("the old and the new broker are the same") }
            if target.isFormat1 {
                throw Refused("an older version of dead-letter runs at the new broker: update it first")
            }
            do {
                let targetState = try readState(of: target, at: new)
                let missing = source.letters.indices.filter { targetState.letterIndex[source.letters[$0].id] == nil }
                if missing.isEmpty { return (source.letters.count, copied) }
                copied = max(copied, missing.count)
                if targetState.end != nil {
                    sleep(3)
                    continue
                }
                try StoreConnection.with(new) { connection in
                    try source.copy(missing, from: old, to: target, on: connection, snapshotID: MessageID.random()) {
                        progress($0, missing.count)
                    }
                }
            } catch { if try currentGeneration(at: new) == target { throw error } }
        }
        throw Refused("some letters are still missing; run the command again")
    }

    /// Throws if the old store may still receive letters, because the copy would miss them.
    private func requireOldStoreIdle() throws {
        guard let (messages, consumers) = try Self.status(of: QueueName.deadLetters, at: old) else { return }
        if messages > 0 {
            throw Refused(
                "the old broker's queue dead-letters still has \(count(messages)): run dead-letter there until it is empty"
            )
        }
        if consumers > 0 { throw Refused("dead-letter still runs at the old broker: stop it there first") }
        // A queue without a leader also reports zero messages and consumers, so verify that the queue is empty.
        try StoreConnection.with(old) { try $0.use { try $0.expectEmpty(QueueName.deadLetters, channel: $1) } }
    }

    private func currentGeneration(at broker: [AMQPAddress]) throws -> LogGeneration? {
        if try Self.status(of: QueueName.deadLetterStore, at: broker) == nil { return nil }
        return try StoreConnection.with(broker, GenerationRegistry.init).current
    }

    private func readState(of generation: LogGeneration, at broker: [AMQPAddress]) throws -> StoreState {
        var state = StoreState(generation)
        var applier = LogApplier()
        try StoreConnection.with(broker) { try $0.read(generation.stream) { applier.apply($0, at: $1, into: &state) } }
        return state
    }

    /// Returns a queue's message and consumer counts, or `nil` if the queue does not exist.
    static func status(of queue: String, at broker: [AMQPAddress]) throws -> (messages: Int, consumers: Int)? {
        do {
            let found = try StoreConnection.with(broker) {
                try $0.use { try $0.declareQueue(queue, isPassive: true, channel: $1) }
            }
            return (found.messages, found.consumers)
        } catch let error as AMQPError where error.code == .server(404) { return nil }
    }
}
