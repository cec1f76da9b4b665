import CarameloContract

extension StoreState {
    /// The compact in-memory form of a letter. There may be 250,000 entries, so strings are interned in ``names`` or
    /// stored in a ``Slab``.
    struct Entry: Sendable {
        let id: LetterID
        /// The sort key: the position of the letter's first record, which may be in an earlier generation.
        let position: Int
        /// The position of the record with the original body.
        let original: Int
        /// The position of the record with the latest delivery of the message.
        var message: Int
        /// The position of the record with the current body, which is either a delivery or an edit.
        var bodyRecord: Int
        /// The current body, if it is cached in ``bodies``.
        var body: Slab.Handle?
        var bodySize: Int32
        let originalSize: Int32
        // The queue, reason, service, login, exchange and routing key are indices into ``names``.
        var queue: Int32 = 0
        var reason: Int32 = 0
        var service: Int32 = 0
        var login: Int32 = 0
        var exchange: Int32 = 0
        var routingKey: Int32 = 0
        /// An index into ``groups``.
        var group: Int32 = 0
        var attempts: Int32 = 0
        var firstAt = Timestamp.earliest
        var at = Timestamp.earliest
        var messageID: Slab.Handle?
        var detail: Slab.Handle?
        var firstError: Slab.Handle?
        var status = LetterStatus.open
        var resolvedAt = Timestamp.latest
        /// The index in ``replays`` of the latest replay that sent the letter, or -1.
        var replay: Int32 = -1
        /// Indices into ``activities``, oldest first.
        var history: [Int32] = []
    }

    /// Adds an unresolved letter.
    /// - Returns: whether the letter is the only unresolved letter of its group.
    mutating func add(_ entry: Entry, _ line: LetterLine) -> Bool {
        let index = letters.count
        letters.append(entry)
        letterIndex[entry.id] = index
        letters[index].messageID = line.messageID.flatMap { storeText($0) }
        letters[index].firstAt = line.firstFailedAt
        letters[index].login = names.intern(line.login ?? "")
        letters[index].exchange = names.intern(line.exchange)
        letters[index].routingKey = names.intern(line.routingKey)
        letters[index].queue = names.intern(line.queue)
        let isFirst = recordFailure(index, line)
        letters[index].firstError =
            line.firstError == line.detail ? letters[index].detail : line.firstError.flatMap { storeText($0) }
        return isFirst
    }

    /// Records why a letter failed, and adds the letter to its group as unresolved.
    /// - Returns: whether the letter is the only unresolved letter of its group.
    mutating func recordFailure(_ index: Int, _ line: LetterLine) -> Bool {
        letters[index].reason = names.intern(line.reason)
        letters[index].service = names.intern(line.service ?? "")
        letters[index].at = line.at
        letters[index].attempts = Int32(clamping: line.attempts)
        letters[index].detail = storeText(line.detail)
        let group = group(of: line)
        letters[index].group = Int32(group)
        groups[group].unresolved += 1
        guard groups[group].unresolved == 1 else { return false }
        groups[group].openedBy = letters[index].id
        return true
    }

    private mutating func group(of line: LetterLine) -> Int {
        let parts = [line.service ?? "", line.reason, ErrorSignature.kind(of: line.detail)]
        let id = LetterID(hashOf: parts.map { Array($0.utf8) })
        if let known = groupIndex[id] { return known }
        let signature = ErrorSignature.of(line.detail)
        groups.append(
            Group(id: id, service: line.service, reason: line.reason, signature: signature, openedBy: id))
        groupIndex[id] = groups.count - 1
        return groups.count - 1
    }

    /// Stores a text, truncated to 4 KiB.
    private mutating func storeText(_ text: String) -> Slab.Handle? { texts.store(text.utf8.prefix(4_096)) }

    /// Sets a letter's status, and updates the group's count of unresolved letters.
    mutating func set(_ status: LetterStatus, of index: Int, at time: Timestamp) {
        let change = (status.isResolved ? 0 : 1) - (letters[index].status.isResolved ? 0 : 1)
        groups[Int(letters[index].group)].unresolved += change
        letters[index].status = status
        letters[index].resolvedAt = status.isResolved ? time : .latest
    }

    mutating func recordActivity(_ activity: Activity, on index: Int) {
        // Letters that a replay handled within the same second share one activity, because separate activities for
        // 100,000 letters would take too much memory.
        let isShared = activities.last.map { $0.canMerge(with: activity) } ?? false
        if !isShared { activities.append(activity) }
        letters[index].history.append(Int32(activities.count - 1))
    }

    /// Expands the entry at `index` into a `LetterLine` without a body.
    func line(_ index: Int) -> LetterLine {
        let entry = letters[index]
        func text(_ handle: Slab.Handle) -> String { String(decoding: texts[handle], as: UTF8.self) }
        var line = LetterLine()
        line.id = entry.id.description
        line.queue = names[entry.queue]
        line.reason = names[entry.reason]
        line.detail = entry.detail.map(text) ?? ""
        line.at = entry.at
        line.attempts = Int(entry.attempts)
        line.status = entry.status
        line.group = groups[Int(entry.group)].id.description
        line.service = names[entry.service].isEmpty ? nil : names[entry.service]
        line.messageID = entry.messageID.map(text)
        line.login = names[entry.login].isEmpty ? nil : names[entry.login]
        line.exchange = names[entry.exchange]
        line.routingKey = names[entry.routingKey]
        line.firstError = entry.firstError.map(text)
        line.firstFailedAt = entry.firstAt
        line.size = Int(entry.bodySize)
        return line
    }

    func isOpen(_ letter: LetterID) -> Bool { letterIndex[letter].map { letters[$0].status == .open } ?? false }

    /// Returns the letters' current indices in ``letters``, skipping unknown ids. Indices change when letters expire.
    func indices(of ids: some Sequence<LetterID>) -> [Int] { ids.compactMap { letterIndex[$0] } }
}

/// Interns strings that many letters share, such as queue names.
struct StringTable: Sendable {
    private var texts: [String] = []
    private var indices: [String: Int32] = [:]
    /// The estimated memory use, in bytes.
    private(set) var size = 0

    mutating func intern(_ text: String) -> Int32 {
        if let index = indices[text] { return index }
        texts.append(text)
        size += 100 + text.utf8.count
        indices[text] = Int32(texts.count - 1)
        return Int32(texts.count - 1)
    }

    func index(of text: String) -> Int32? { indices[text] }
    subscript(index: Int32) -> String { texts[Int(index)] }
}
