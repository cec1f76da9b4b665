import FoundationEssentials

/// The offsets of a time zone, from a file of the system's time zone database (RFC 9636).
///
/// The C library supports only one zone per process, and Foundation's zones need 40 MB of ICU data.
struct ZoneRules: Sendable {
    /// The seconds since 1970 at which the offset changes, in ascending order.
    private var transitions: [Int] = []
    /// The offset in seconds that applies from the transition with the same index.
    private var offsets: [Int] = []
    private let firstOffset: Int
    /// The rule that applies from the last transition on.
    private let future: RecurringRule?

    private static let headerSize = 44

    /// Fails if the file is missing or is not a zone file. The database's folder also contains tables and subfolders.
    init?(path: String) {
        guard let data = FileManager.default.contents(atPath: path) else { return nil }
        self.init(Array(data))
    }

    /// Parses a TZif file. The file has two data blocks: the first, with 32-bit times, is skipped, and the second, with
    /// 64-bit times, is read.
    init?(_ bytes: [UInt8]) {
        guard let old = Block(in: bytes, at: 0, timeSize: 4), let block = Block(in: bytes, at: old.end, timeSize: 8)
        else { return nil }
        let typesStart = block.start + block.transitions * 9
        let typeOffsets = (0..<block.types).map { Self.integer(bytes, at: typesStart + $0 * 6, size: 4) }
        guard let first = typeOffsets.first else { return nil }
        firstOffset = first
        for index in 0..<block.transitions {
            let type = Int(bytes[block.start + block.transitions * 8 + index])
            guard type < typeOffsets.count else { return nil }
            transitions.append(Self.integer(bytes, at: block.start + index * 8, size: 8))
            offsets.append(typeOffsets[type])
        }
        let footer = String(decoding: bytes[block.end...].filter { $0 != UInt8(ascii: "\n") }, as: UTF8.self)
        future = RecurringRule(footer)
        if future == nil, !footer.isEmpty { return nil }
    }

    /// Returns how many seconds the clocks are ahead of UTC at a Unix time.
    func offset(atSecond time: Int) -> Int {
        var (passed, end) = (0, transitions.count)
        while passed < end {
            let middle = (passed + end) / 2
            if transitions[middle] <= time { passed = middle + 1 } else { end = middle }
        }
        if passed == transitions.count, let future { return future.offset(atSecond: time) }
        return passed == 0 ? firstOffset : offsets[passed - 1]
    }

    /// Reads a signed big-endian integer of `size` bytes.
    private static func integer(_ bytes: [UInt8], at start: Int, size: Int) -> Int {
        bytes[start + 1..<start + size].reduce(Int(Int8(bitPattern: bytes[start]))) { $0 << 8 | Int($1) }
    }

    /// The byte range of a data block, and its numbers of transitions and local time types.
    private struct Block {
        let start: Int
        let end: Int
        let transitions: Int
        let types: Int

        init?(in bytes: [UInt8], at header: Int, timeSize: Int) {
            start = header + headerSize
            guard start <= bytes.count, bytes[header...].starts(with: "TZif".utf8) else { return nil }
            let counts = (0..<6).map { integer(bytes, at: header + 20 + $0 * 4, size: 4) }
            // The counts are of UT flags, standard flags, leap seconds, transitions, types and bytes of abbreviations.
            let sizes = [1, 1, timeSize + 4, timeSize + 1, 6, 1]
            (transitions, types) = (counts[3], counts[4])
            end = start + zip(counts, sizes).map(*).reduce(0, +)
            guard counts.allSatisfy({ $0 >= 0 }), end <= bytes.count else { return nil }
        }
    }
}
