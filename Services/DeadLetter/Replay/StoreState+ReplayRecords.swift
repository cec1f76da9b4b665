import CarameloAMQP
import CarameloContract
import CarameloRuntime

/// Applies the log records that start, advance, pause and resume replays, and the results of replayed letters.
extension StoreState {
    /// Returns the index in ``replays`` of the replay that a record names.
    private func replay(of record: LogRecord) -> Int? { replayIndex[record.text(FailureHeader.replay) ?? ""] }

    mutating func startReplay(_ record: LogRecord) -> Outcome {
        if let known = replayIndex[record.id] {
            return Outcome(affected: replays[known].count, next: replays[known].next)
        }
        let ids = LetterID.unpack(record.message.body).filter { letterIndex[$0] != nil }
        var replay = Replay(
            id: record.id, by: record.text(LogRecord.Field.by), reason: record.text(LogRecord.Field.reason),
            at: record.at,
            isCanary: record.message.headers[LogRecord.Field.isCanary] != .bool(false),
            rate: record.int(LogRecord.Field.rate) ?? 0, maxFailures: record.int(LogRecord.Field.maxFailures) ?? 0,
            letters: ids, count: ids.count, lastProgressAt: record.at)
        replay.finishIfDone()
        replayIndex[record.id] = replays.count
        replays.append(replay)
        return Outcome(affected: ids.count, next: replay.next)
    }

    /// Marks a replay's next open letters as sent. The runner publishes them afterwards.
    mutating func step(_ record: LogRecord) -> Outcome {
        guard let replayNumber = replay(of: record), let next = replays[replayNumber].next,
            next.number == ReplayStep(record.message.headers)?.number
        else { return .refused(.wrongState, "this step has already run, or the replay is not running") }
        var replay = replays[replayNumber]
        let count = record.int(LogRecord.Field.count) ?? 0
        replay.lastSent = []
        while replay.position < replay.count, replay.lastSent.count < count {
            let id = replay.letters[replay.position]
            replay.position += 1
            // The broker may refuse a larger body, and an edit may have enlarged it since the replay began.
            guard let index = letterIndex[id], letters[index].status == .open,
                letters[index].bodySize <= OutgoingMessage.safeSize
            else { continue }
            set(.replaying, of: index, at: record.at)
            letters[index].replay = Int32(replayNumber)
            recordActivity(Activity(kind: .sent, id: replay.id, at: record.at, by: replay.by), on: index)
            replay.lastSent.append(id)
        }
        replay.step += 1
        replay.stepsSinceResume += 1
        replay.lastStepAt = record.at
        replay.lastProgressAt = record.at
        replay.sent += replay.lastSent.count
        replay.finishIfDone()
        replays[replayNumber] = replay
        // The outcome has no next step. The runner requests that step only after it has published these letters, so
        // that at most one step is repeated after a crash.
        return Outcome()
    }

    mutating func replaySucceeded(_ record: LogRecord) -> Outcome {
        guard let id = LetterID(record.text(FailureHeader.letter) ?? ""), let index = letterIndex[id],
            let replayNumber = replay(of: record), letters[index].replay == Int32(replayNumber)
        else { return Outcome() }
        replays[replayNumber].lastProgressAt = record.at
        switch letters[index].status {
        case .replaying: break
        // The letter was counted as failed: it timed out too early, or it was sent twice after a crash and one copy
        // failed. The success overrides the failure.
        case .open: replays[replayNumber].failed -= 1
        case .replayed, .discarded: return Outcome()
        }
        set(.replayed, of: index, at: record.at)
        recordActivity(Activity(kind: .replayed, id: replays[replayNumber].id, at: record.at), on: index)
        replays[replayNumber].succeeded += 1
        replays[replayNumber].finishIfDone()
        return Outcome(affected: 1, next: nextOfCanary(replayNumber))
    }

    /// Reopens a replayed letter that has failed again.
    mutating func replayFailed(_ index: Int, _ letter: Letter, _ position: Int) -> Outcome {
        let replayNumber = Int(letters[index].replay)
        let wasLost = letters[index].history.last.map { activities[Int($0)].kind } == .lost
        let isLateResult = letters[index].status == .open && wasLost
        guard letters[index].status == .replaying || isLateResult else { return Outcome() }
        recordActivity(
            Activity(kind: .failed, id: replays[replayNumber].id, at: letter.line.at, reason: letter.line.detail),
            on: index)
        var outcome = reopen(index, letter, position)
        replays[replayNumber].lastProgressAt = letter.line.at
        if !wasLost { replays[replayNumber].recordFailures(1, "failed again") }
        replays[replayNumber].finishIfDone()
        outcome.next = nextOfCanary(replayNumber)
        return outcome
    }

    /// Reopens replayed letters that timed out. If their messages are still in flight, another replay is harmless, and
    /// their late results are still applied.
    mutating func replayTimedOut(_ record: LogRecord) -> Outcome {
        guard let replayNumber = replay(of: record), replays[replayNumber].outstanding > 0,
            ReplayStep(record.message.headers)?.number == replays[replayNumber].step
        else { return Outcome() }
        let reason = record.text(LogRecord.Field.reason)
        activities.append(Activity(kind: .lost, id: replays[replayNumber].id, at: record.at, reason: reason))
        var lost = 0
        for index in letters.indices
        where letters[index].replay == Int32(replayNumber) && letters[index].status == .replaying {
            set(.open, of: index, at: record.at)
            letters[index].history.append(Int32(activities.count - 1))
            lost += 1
        }
        replays[replayNumber].recordFailures(lost, "had no result: \(reason ?? "")")
        replays[replayNumber].finishIfDone()
        return Outcome(affected: lost, next: replays[replayNumber].next)
    }

    /// Applies a pause or a resume.
    mutating func control(_ record: LogRecord) -> Outcome {
        guard let replayNumber = replay(of: record) else { return .refused(.notFound, "there is no such replay") }
        if replays[replayNumber].state == .finished { return .refused(.wrongState, "the replay is finished") }
        if record.kind == .pause {
            replays[replayNumber].state = .stopped
            replays[replayNumber].stopReason = record.text(LogRecord.Field.by).map { "stopped by \($0)" }
        } else if replays[replayNumber].state == .stopped {
            replays[replayNumber].state = .running
            replays[replayNumber].stopReason = nil
            replays[replayNumber].stepsSinceResume = 0
            replays[replayNumber].lastProgressAt = record.at
            // Earlier failures no longer count against the limit.
            replays[replayNumber].failedBeforeResume = replays[replayNumber].failed
        }
        replays[replayNumber].finishIfDone()
        return Outcome(affected: replays[replayNumber].count, next: replays[replayNumber].next)
    }

    /// Returns the next step of a canary replay, which is triggered by the results of the previous step. Returns `nil`
    /// for other replays.
    private func nextOfCanary(_ replayNumber: Int) -> ReplayStep? {
        replays[replayNumber].isCanary ? replays[replayNumber].next : nil
    }
}
