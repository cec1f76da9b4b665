import CarameloCWorkbook
import Synchronization

/// An Expat parser with a memory limit.
///
/// Expat keeps all open elements, names and unfinished tags in memory, so a small file could make it allocate any
/// amount. At the limit, parsing fails instead. Each parser has its own limit, so that one file cannot affect another.
@safe final class ExpatParser {
    let handle: XML_Parser
    private let memory = ParserMemory()

    /// Fails if the machine is out of memory.
    init?() {
        var functions = unsafe XML_Memory_Handling_Suite(
            malloc_fcn: { unsafe ParserMemory.current?.resize(nil, to: $0) },
            realloc_fcn: { unsafe ParserMemory.current?.resize($0, to: $1) },
            free_fcn: { unsafe ParserMemory.current?.release($0) })
        let created = unsafe ParserMemory.$current.withValue(memory) {
            unsafe XML_ParserCreate_MM(nil, &functions, nil)
        }
        guard let created = unsafe created else { return nil }
        unsafe handle = created
    }

    deinit { ParserMemory.$current.withValue(memory) { unsafe XML_ParserFree(handle) } }

    /// Parses the next chunk. An empty chunk marks the end of the document.
    /// - Returns: false if the document is malformed or needs too much memory, or if a handler has stopped the parser.
    func parse(_ chunk: [UInt8]) -> Bool {
        let status = ParserMemory.$current.withValue(memory) {
            unsafe chunk.withUnsafeBytes { bytes in
                unsafe XML_Parse(handle, bytes.baseAddress, Int32(bytes.count), chunk.isEmpty ? 1 : 0)
            }
        }
        return status != XML_STATUS_ERROR
    }
}

/// Allocates and counts the memory of one parser.
private final class ParserMemory: Sendable {
    private static let limit = 32 << 20

    /// Expat passes no context to its memory functions, so every call that can allocate or free memory binds this.
    @TaskLocal static var current: ParserMemory?

    private let used = Atomic(0)

    func resize(_ block: UnsafeMutableRawPointer?, to size: Int) -> UnsafeMutableRawPointer? {
        let before = unsafe malloc_usable_size(block)
        guard size <= Self.limit - used.load(ordering: .relaxed), let moved = unsafe realloc(block, size) else {
            return nil
        }
        used.add(unsafe malloc_usable_size(moved) - before, ordering: .relaxed)
        return unsafe moved
    }

    func release(_ block: UnsafeMutableRawPointer?) {
        used.subtract(unsafe malloc_usable_size(block), ordering: .relaxed)
        unsafe free(block)
    }
}
