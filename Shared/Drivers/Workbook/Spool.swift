import Glibc

/// An append-only byte buffer that spills to disk. The first 1 MiB stays in memory, and the rest goes to an unnamed
/// temporary file.
///
/// Strings that recur throughout a sheet, such as destinations, are appended early and therefore stay in memory.
final class Spool {
    private static let headSize = 1 << 20
    private static let pieceSize = 16 * 1024

    private var head: [UInt8] = []
    /// The bytes that have not been written to the file yet.
    private var tail: [UInt8] = []
    private var file: Int32 = -1
    private var written = 0
    /// The most recently read part of the file, and its offset.
    private var cache: [UInt8] = []
    private var cacheStart = 0

    var count: Int { head.count + written + tail.count }

    deinit { if file >= 0 { close(file) } }

    func append(_ bytes: [UInt8]) throws(WorkbookError) {
        if tail.isEmpty, written == 0, head.count + bytes.count <= Self.headSize {
            head += bytes
            return
        }
        tail += bytes
        if tail.count >= Self.headSize { try flush() }
    }

    func read(_ range: Range<Int>) throws(WorkbookError) -> ArraySlice<UInt8> {
        if range.upperBound <= head.count { return head[range] }
        // A range may begin in memory and end in the file.
        if range.lowerBound < head.count {
            return try head[range.lowerBound...] + read(head.count..<range.upperBound)
        }
        if !tail.isEmpty { try flush() }
        let start = range.lowerBound - head.count
        if start < cacheStart || start + range.count > cacheStart + cache.count {
            try load(at: start, count: max(range.count, Self.pieceSize))
        }
        let offset = start - cacheStart
        return cache[offset..<min(cache.count, offset + range.count)]
    }

    private func load(at start: Int, count: Int) throws(WorkbookError) {
        var found = 0
        cache = unsafe [UInt8](unsafeUninitializedCapacity: count) { buffer, initialized in
            found = unsafe pread(file, buffer.baseAddress, buffer.count, start)
            initialized = max(0, found)
        }
        cacheStart = start
        if found < 0 { throw Self.failure() }
    }

    private func flush() throws(WorkbookError) {
        if file < 0 { file = try Self.open() }
        var rest = tail[...]
        while !rest.isEmpty {
            let count = unsafe rest.withUnsafeBytes { unsafe write(file, $0.baseAddress, $0.count) }
            if count < 0, errno == EINTR { continue }
            if count <= 0 { throw Self.failure() }
            rest = rest.dropFirst(count)
        }
        written += tail.count
        tail.removeAll(keepingCapacity: true)
    }

    private static var folder: String { unsafe getenv("TMPDIR").map { unsafe String(cString: $0) } ?? "/tmp" }

    private static func open() throws(WorkbookError) -> Int32 {
        var path = Array("\(folder)/bookings-XXXXXX".utf8CString)
        let file = unsafe mkstemp(&path)
        if file < 0 { throw failure() }
        unsafe unlink(path)
        return file
    }

    private static func failure() -> WorkbookError {
        let reason = unsafe String(cString: strerror(errno))
        return WorkbookError("large workbooks need a temporary file in \(folder) (TMPDIR): \(reason)", isLocal: true)
    }
}
