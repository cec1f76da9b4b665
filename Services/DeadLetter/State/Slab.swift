/// An append-only arena for small byte strings. An array of arrays would take several times as much memory.
struct Slab {
    /// A handle for stored bytes.
    struct Handle: Sendable {
        fileprivate let chunk: UInt16
        fileprivate let start: UInt32
        fileprivate let count: UInt16
    }

    /// The maximum size of one item, in bytes.
    static let maxSize = Int(UInt16.max)
    private static let chunk = 1 << 20
    private var chunks: [[UInt8]] = []
    /// The maximum number of chunks.
    private let limit: Int

    /// The allocated memory, in bytes.
    var size: Int { chunks.count * Self.chunk }

    /// - Parameter limit: the capacity in bytes, which is capped at 64 GiB.
    init(limit: Int) { self.limit = min(limit / Self.chunk, Int(UInt16.max) + 1) }

    /// Stores bytes and returns their handle, or `nil` if the slab is full or the item is too large.
    mutating func store(_ bytes: some Collection<UInt8>) -> Handle? {
        let count = bytes.count
        guard count <= Self.maxSize else { return nil }
        if (chunks.last.map { $0.count + count > Self.chunk }) ?? true {
            guard chunks.count < limit else { return nil }
            chunks.append([])
            chunks[chunks.count - 1].reserveCapacity(Self.chunk)
        }
        let last = chunks.count - 1
        let start = chunks[last].count
        chunks[last].append(contentsOf: bytes)
        return Handle(chunk: UInt16(last), start: UInt32(start), count: UInt16(count))
    }

    /// The bytes of a handle.
    subscript(handle: Handle) -> ArraySlice<UInt8> {
        chunks[Int(handle.chunk)][Int(handle.start)..<Int(handle.start) + Int(handle.count)]
    }
}
