import CarameloContract

extension StoreState {
    /// A selection whose names have been resolved to indices, so that it can be compared quickly with many letters.
    struct Matcher: Sendable {
        // Indices into the string table. -1 stands for a name that no letter has.
        private let queue: Int32?
        private let reason: Int32?
        private let service: Int32?
        private let group: Int32?
        private let since: Timestamp
        private let until: Timestamp?
        private let text: [UInt8]
        private let status: LetterSelection.Status

        fileprivate init(_ selection: LetterSelection, in state: borrowing StoreState) {
            queue = selection.queue.map { state.names.index(of: $0) ?? -1 }
            reason = selection.reason.map { state.names.index(of: $0) ?? -1 }
            service = selection.service.map { state.names.index(of: $0) ?? -1 }
            group = selection.group.map { LetterID($0).flatMap { state.groupIndex[$0] }.map { Int32($0) } ?? -1 }
            since = selection.since ?? .earliest
            until = selection.until
            text = Array((selection.contains ?? "").utf8)
            status = selection.effectiveStatus
        }

        /// Whether a letter matches. `nil` if that depends on a body that is not in memory.
        fileprivate func matches(_ entry: borrowing Entry, in state: borrowing StoreState) -> Bool? {
            guard status.includes(entry.status), entry.at >= since else { return false }
            if let until, entry.at >= until { return false }
            if let queue, entry.queue != queue { return false }
            if let reason, entry.reason != reason { return false }
            if let service, entry.service != service { return false }
            if let group, entry.group != group { return false }
            guard !text.isEmpty else { return true }
            for case let handle? in [entry.detail, entry.messageID, entry.firstError]
            where occurs(in: state.texts[handle]) { return true }
            guard let handle = entry.body else { return entry.bodySize < text.count ? false : nil }
            return occurs(in: state.bodies[handle])
        }

        func occurs(in bytes: some RandomAccessCollection<UInt8>) -> Bool { bytes.contains(text) }
    }

    /// The result of scanning a range of letters in memory.
    struct Scan: Sendable {
        let matcher: Matcher
        /// The letters that match or may match, in the order of the scan.
        var found: [LetterID] = []
        /// The letters in `found` that match only if their uncached body contains the text, with each body's position.
        var bodiesToCheck: [LetterID: Int] = [:]
        /// The position at which the search continues. `nil` at the end.
        var next: Int?
    }

    /// Scans until `limit` letters are found. Letters whose body has yet to be checked count towards the limit.
    private func scan(_ selection: LetterSelection, _ indices: some Sequence<Int>, limit: Int) -> Scan {
        var scan = Scan(matcher: Matcher(selection, in: self))
        for index in indices {
            if scan.found.count == limit {
                scan.next = letters[index].position
                return scan
            }
            let matches = scan.matcher.matches(letters[index], in: self)
            if matches == false { continue }
            if matches == nil { scan.bodiesToCheck[letters[index].id] = letters[index].bodyRecord }
            scan.found.append(letters[index].id)
        }
        return scan
    }

    /// Scans from `position` towards later letters.
    func scan(_ selection: LetterSelection, from position: Int = 0, limit: Int = .max) -> Scan {
        let range = firstIndex(atOrAfter: position)..<letters.count
        guard let named = indices(namedBy: selection, in: range) else { return scan(selection, range, limit: limit) }
        return scan(selection, named, limit: limit)
    }

    /// Scans from `position` towards earlier letters. If `position` is `nil`, the scan starts at the latest letter.
    func scan(_ selection: LetterSelection, back position: Int?, limit: Int) -> Scan {
        let end = position.map { firstIndex(atOrAfter: $0 + 1) } ?? letters.count
        if let named = indices(namedBy: selection, in: 0..<end) {
            return scan(selection, named.reversed(), limit: limit)
        }
        return scan(selection, (0..<end).reversed(), limit: limit)
    }

    /// The sorted indices of a selection's ids; `nil` if it names no ids.
    private func indices(namedBy selection: LetterSelection, in range: Range<Int>) -> [Int]? {
        selection.ids.map { Set(indices(of: $0.compactMap { LetterID($0) })).filter(range.contains).sorted() }
    }

    func letter(at position: Int) -> LetterID? {
        let index = firstIndex(atOrAfter: position)
        return index < letters.count && letters[index].position == position ? letters[index].id : nil
    }

    /// The index of the first letter at or after a position. Positions survive a compaction, indices don't.
    private func firstIndex(atOrAfter position: Int) -> Int {
        var range = letters.startIndex..<letters.endIndex
        while !range.isEmpty {
            let middle = range.lowerBound + range.count / 2
            range = letters[middle].position < position ? middle + 1..<range.upperBound : range.lowerBound..<middle
        }
        return range.lowerBound
    }

    /// The approximate limit on the total size of the bodies that an operation holds in memory at once.
    private static let maxChunkBytes = 4 << 20

    /// Returns the longest prefix of `ids` whose bodies fit into ``maxChunkBytes``. The first letter is always
    /// included.
    func chunk(of ids: some Sequence<LetterID>) -> [LetterID] {
        var chunk: [LetterID] = []
        var size = 0
        for id in ids {
            size += letterIndex[id].map { Int(letters[$0].bodySize) } ?? 0
            if size > Self.maxChunkBytes, !chunk.isEmpty { break }
            chunk.append(id)
        }
        return chunk
    }
}
