import CarameloAMQP
import CarameloContract
import CarameloRuntime

/// Applies the records for arriving letters and for operators' actions.
extension StoreState {
    /// Applies an arriving letter, which may be a new letter, a failed replay, a duplicate, or a resolved letter that
    /// has failed again.
    mutating func applyLetter(_ record: LogRecord, _ position: Int) -> Outcome {
        let letter = Letter(record.message, exchange: "", routingKey: "")
        guard let index = letterIndex[letter.id] else {
            let size = Int32(clamping: letter.line.size)
            let entry = Entry(
                id: letter.id, position: position, original: position, message: position, bodyRecord: position,
                body: bodies.store(letter.message.body), bodySize: size, originalSize: size)
            let isFirst = add(entry, letter.line)
            return Outcome(affected: 1, opened: isFirst ? groupOpenedEvent(letters.count - 1) : nil, isNew: true)
        }
        let known = letters[index]
        if let replay = letter.replay {
            guard known.replay >= 0, replays[Int(known.replay)].id == replay else { return Outcome() }
            return replayFailed(index, letter, position)
        }
        if known.status.isResolved, !record.isRedelivered, letter.line.at > known.at {
            recordActivity(Activity(kind: .returned, id: "", at: letter.line.at, reason: letter.line.detail), on: index)
            return reopen(index, letter, position)
        }
        // The letter is a duplicate. If it opened its group, publish the group's event again, because the replica that
        // stored the letter may have died before publishing the event.
        let group = groups[Int(known.group)]
        return Outcome(opened: group.openedBy == letter.id && group.unresolved > 0 ? groupOpenedEvent(index) : nil)
    }

    /// Reopens a known letter that failed again, with the details of the new failure.
    mutating func reopen(_ index: Int, _ letter: Letter, _ position: Int) -> Outcome {
        set(.open, of: index, at: letter.line.at)
        groups[Int(letters[index].group)].unresolved -= 1
        letters[index].message = position
        // Reuse the cached body if it has not changed.
        let isSame = letters[index].body.map { bodies[$0].elementsEqual(letter.message.body) } ?? false
        setBody(of: index, position, isSame ? letters[index].body : bodies.store(letter.message.body), letter.line.size)
        let isFirst = recordFailure(index, letter.line)
        return Outcome(affected: 1, opened: isFirst ? groupOpenedEvent(index) : nil)
    }

    private mutating func setBody(of index: Int, _ record: Int, _ body: Slab.Handle?, _ size: Int) {
        letters[index].bodyRecord = record
        letters[index].body = body
        letters[index].bodySize = Int32(clamping: size)
    }

    private func groupOpenedEvent(_ index: Int) -> LetterGroupOpened {
        LetterGroupOpened(line(index), signature: groups[Int(letters[index].group)].signature)
    }

    // MARK: Operators' actions

    /// Adds an operator's action to the history, indexed by its idempotency key.
    private mutating func addActivity(_ kind: Activity.Kind, _ record: LogRecord, affected: Int) -> Int {
        let by = record.text(LogRecord.Field.by)
        let reason = record.text(LogRecord.Field.reason)
        activities.append(
            Activity(kind: kind, id: record.id, at: record.at, by: by, reason: reason, affected: affected))
        activityIndex[record.id] = activities.count - 1
        return activities.count - 1
    }

    mutating func discard(_ record: LogRecord) -> Outcome {
        if let known = activityIndex[record.id] { return Outcome(affected: activities[known].affected) }
        let isPurge = record.message.headers[LogRecord.Field.isPurge] == .bool(true)
        let indices = indices(of: LetterID.unpack(record.message.body)).filter {
            letters[$0].status == .open || (isPurge && letters[$0].status.isResolved)
        }
        let activity = addActivity(.discarded, record, affected: indices.count)
        for index in indices {
            set(.discarded, of: index, at: isPurge ? Self.purgeTime : record.at)
            letters[index].history.append(Int32(activity))
        }
        return Outcome(affected: indices.count)
    }

    mutating func edit(_ record: LogRecord, _ position: Int) -> Outcome {
        if let known = activityIndex[record.id] { return Outcome(affected: activities[known].affected) }
        guard let id = LetterID(record.text(FailureHeader.letter) ?? ""), let index = letterIndex[id] else {
            return .refused(.notFound, "there is no such letter")
        }
        guard letters[index].status == .open else {
            return .refused(.wrongState, "only an open letter can be edited; it is \(letters[index].status.rawValue)")
        }
        let activity = addActivity(.edited, record, affected: 1)
        activities[activity].letter = id
        activities[activity].record = position
        activities[activity].size = Int32(clamping: record.message.body.count)
        letters[index].history.append(Int32(activity))
        setBody(of: index, position, bodies.store(record.message.body), record.message.body.count)
        return Outcome(affected: 1)
    }

    /// Undoes a discard, an edit or a bulk edit, for the letters that have not changed since.
    mutating func undo(_ record: LogRecord) -> Outcome {
        if let known = activityIndex[record.id] { return Outcome(affected: activities[known].affected) }
        let action = record.text(LogRecord.Field.action) ?? ""
        let targets =
            activityIndex[action].map { [$0] }
            ?? activities.indices.filter {
                activities[$0].id.hasPrefix(action) && Self.action(of: activities[$0]) == action
            }
        guard let first = targets.first, !action.isEmpty else {
            return .refused(.notFound, "there is no such action")
        }
        guard activities[first].kind == .edited || activities[first].kind == .discarded else {
            return .refused(.wrongState, "only a discard or an edit can be undone")
        }
        var restored: [Int] = []
        for target in targets where !activities[target].isUndone {
            let indices = undoableLetters(of: target)
            if indices.isEmpty { continue }
            activities[target].isUndone = true
            for index in indices {
                if activities[target].kind == .edited {
                    restoreBody(index)
                } else {
                    set(.open, of: index, at: record.at)
                }
            }
            restored += indices
        }
        if restored.isEmpty {
            return .refused(.wrongState, "the action was already undone, or its letters have changed since")
        }
        let activity = addActivity(.restored, record, affected: restored.count)
        for index in restored { letters[index].history.append(Int32(activity)) }
        return Outcome(affected: restored.count)
    }

    /// Returns the indices of the letters for which a discard or an edit can still be undone.
    private func undoableLetters(of activity: Int) -> [Int] {
        if let letter = activities[activity].letter { return isOpen(letter) ? indices(of: [letter]) : [] }
        return letters.indices.filter {
            letters[$0].status == .discarded && letters[$0].history.last == Int32(activity)
                && letters[$0].resolvedAt != Self.purgeTime
        }
    }

    /// Restores the body of the last edit that is not undone, or the original body. The restored body is not cached,
    /// but fetched from the log on demand.
    private mutating func restoreBody(_ index: Int) {
        let edits = letters[index].history.map { activities[Int($0)] }.filter { $0.kind == .edited && !$0.isUndone }
        let size = edits.last?.size ?? letters[index].originalSize
        setBody(of: index, edits.last?.record ?? letters[index].original, nil, Int(size))
    }

    // MARK: Bulk edits

    /// The id of one letter's edit within a bulk edit.
    static func edit(_ letter: LetterID, of action: String) -> String { "\(action)/\(letter)" }

    /// The action id that operators see. All edits of a bulk edit share it.
    static func action(of activity: Activity) -> String {
        guard activity.kind == .edited, let letter = activity.letter, activity.id.hasSuffix("/\(letter)") else {
            return activity.id
        }
        return String(activity.id.dropLast(17))
    }

    /// The id of the last discard or edit of a letter that is not undone.
    func lastAction(on index: Int) -> String? {
        letters[index].history.map { activities[Int($0)] }
            .last { !$0.isUndone && ($0.kind == .discarded || $0.kind == .edited) }.map(Self.action(of:))
    }
}
