import CarameloAMQP
import CarameloContract
import CarameloRuntime

extension StoreState {
    private func replay(of record: LogRecord) -> Int? { replayIndex[record.text(FailureHeader.replay) ?? ""] }

    mutating func startReplay(_ record: LogRecord) -> Outcome {
        if let known = replayIndex[record.id] {
            return Outcome(affected: replays[known].count, next: replays[known].next)
        }
        let ids = LetterID.unpack(record.message.body).filter { index[$0] != nil }
        var replay = Replay(
            id: record.id, by: record.text(LogRecord.Field.by), why: record.text(LogRecord.Field.why), at: record.at,
            isCanary: record.message.headers[LogRecord.Field.isCanary] != .bool(false),
            rate: record.int(LogRecord.Field.rate) ?? 0, mostFailures: record.int(LogRecord.Field.mostFailures) ?? 0,
            letters: ids, count: ids.count, lastHeardAt: record.at)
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
            guard let number = index[id], letters[number].status == .open,
                letters[number].bodySize <= OutgoingMessage.safeSize
            else { continue }
            set(.replaying, of: number, at: record.at)
            letters[number].replay = Int32(replayNumber)
            note(Activity(kind: .sent, id: replay.id, at: record.at, by: replay.by), on: number)
            replay.lastSent.append(id)
        }
        replay.step += 1
        replay.pace += 1
        replay.lastStepAt = record.at
        replay.lastHeardAt = record.at
        replay.sent += replay.lastSent.count
        replay.finishIfDone()
        replays[replayNumber] = replay
        // The runner requests the next step only after it has published these letters. So a crash repeats one step at
        // most.
        return Outcome()
    }

    mutating func replaySucceeded(_ record: LogRecord) -> Outcome {
        guard let id = LetterID(record.text(FailureHeader.letter) ?? ""), let number = index[id],
            let replayNumber = replay(of: record), letters[number].replay == Int32(replayNumber)
        else { return Outcome() }
        replays[replayNumber].lastHeardAt = record.at
        switch letters[number].status {
        case .replaying: break
        // The letter timed out too early, or a crash sent it twice and one copy failed. The success wins.
        case .open: replays[replayNumber].failed -= 1
        case .replayed, .discarded: return Outcome()
        }
        set(.replayed, of: number, at: record.at)
        note(Activity(kind: .replayed, id: replays[replayNumber].id, at: record.at), on: number)
        replays[replayNumber].succeeded += 1
        replays[replayNumber].finishIfDone()
        return Outcome(affected: 1, next: nextOfCanary(replayNumber))
    }

    /// A replayed letter has failed again.
    mutating func replayFailed(_ number: Int, _ letter: Letter, _ offset: Int) -> Outcome {
        let replayNumber = Int(letters[number].replay)
        let wasLost = letters[number].history.last.map { activities[Int($0)].kind } == .lost
        guard letters[number].status == .replaying || letters[number].status == .open && wasLost else {
            return Outcome()
        }
        note(
            Activity(kind: .failed, id: replays[replayNumber].id, at: letter.line.at, why: letter.line.detail),
            on: number)
        var outcome = fail(number, letter, offset)
        replays[replayNumber].lastHeardAt = letter.line.at
        if !wasLost { replays[replayNumber].fail(1, "failed again") }
        replays[replayNumber].finishIfDone()
        outcome.next = nextOfCanary(replayNumber)
        return outcome
    }

    /// Reopens replayed letters that timed out. If they are still in flight, another replay is harmless and their late
    /// results count.
    mutating func replayTimedOut(_ record: LogRecord) -> Outcome {
        guard let replayNumber = replay(of: record), replays[replayNumber].outstanding > 0,
            ReplayStep(record.message.headers)?.number == replays[replayNumber].step
        else { return Outcome() }
        let why = record.text(LogRecord.Field.why)
        activities.append(Activity(kind: .lost, id: replays[replayNumber].id, at: record.at, why: why))
        var lost = 0
        for number in letters.indices
        where letters[number].replay == Int32(replayNumber) && letters[number].status == .replaying {
            set(.open, of: number, at: record.at)
            letters[number].history.append(Int32(activities.count - 1))
            lost += 1
        }
        replays[replayNumber].fail(lost, "had no result: \(why ?? "")")
        replays[replayNumber].finishIfDone()
        return Outcome(affected: lost, next: replays[replayNumber].next)
    }

    mutating func control(_ record: LogRecord) -> Outcome {
        guard let replayNumber = replay(of: record) else { return .refused(.notFound, "there is no such replay") }
        if replays[replayNumber].state == .finished { return .refused(.wrongState, "the replay is finished") }
        if record.kind == .pause {
            replays[replayNumber].state = .stopped
            replays[replayNumber].note = record.text(LogRecord.Field.by).map { "stopped by \($0)" }
        } else if replays[replayNumber].state == .stopped {
            replays[replayNumber].state = .running
            replays[replayNumber].note = nil
            replays[replayNumber].pace = 0
            replays[replayNumber].lastHeardAt = record.at
            // Earlier failures no longer count against the limit.
            replays[replayNumber].failedBefore = replays[replayNumber].failed
        }
        replays[replayNumber].finishIfDone()
        return Outcome(affected: replays[replayNumber].count, next: replays[replayNumber].next)
    }

    /// The next step of a canary, which waits for the results of the step before.
    private func nextOfCanary(_ replayNumber: Int) -> ReplayStep? {
        replays[replayNumber].isCanary ? replays[replayNumber].next : nil
    }
}
