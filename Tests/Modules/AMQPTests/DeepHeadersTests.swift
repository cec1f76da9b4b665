import CarameloCRabbitMQ
import Testing

@testable import CarameloAMQP

@Suite("Deeply nested headers")
struct DeepHeadersTests {
    /// Encodes a table whose only entry, `h`, consists of `depth` nested lists. The innermost list is empty.
    private func table(depth: Int) -> [UInt8] {
        func size(_ count: Int) -> [UInt8] { withUnsafeBytes(of: UInt32(count).bigEndian) { Array($0) } }
        let lists = (0..<depth).reduce([]) { inner, _ in [UInt8(ascii: "A")] + size(inner.count) + inner }
        return size(lists.count + 2) + [1, UInt8(ascii: "h")] + lists
    }

    private func read(_ bytes: [UInt8]) -> AMQPTable? {
        var bytes = bytes
        var pool = unsafe amqp_pool_t()
        unsafe init_amqp_pool(&pool, 4_096)
        defer { unsafe empty_amqp_pool(&pool) }
        return bytes.withUnsafeMutableBytes { frame in
            var (table, offset) = unsafe (amqp_table_t(), 0)
            let encoded = unsafe amqp_bytes_t(len: frame.count, bytes: frame.baseAddress)
            guard unsafe amqp_decode_table(encoded, &pool, &table, &offset) == 0 else { return nil }
            return unsafe AMQPTable(table)
        }
    }

    private func depth(_ value: AMQPValue?) -> Int {
        guard case .array(let values) = value else { return 0 }
        return 1 + (values.first.map(depth) ?? 0)
    }

    @Test(
        "are preserved up to a depth of 100, and read as bytes beyond that depth",
        arguments: [1, 50, 99, 100, 101, 1_000, 25_000])
    func deep(_ nested: Int) throws {
        let header = try #require(read(table(depth: nested)))["h"]
        #expect(depth(header) == min(nested, 99))
        var innermost = header
        while case .array(let values) = innermost, let next = values.first { innermost = next }
        if nested > 99, case .bytes(let bytes) = innermost { #expect(bytes.count == 5 * (nested - 100)) }
    }

    @Test("are readable with Debian's library, so a service reports nothing at its start")
    func startupCheck() { #expect(DeepHeaders.areReadable) }

    @Test("that are truncated are refused")
    func cut() {
        let whole = table(depth: 300)
        for length in [0, 3, 4, 100, whole.count - 1] { #expect(read(Array(whole.prefix(length))) == nil) }
    }
}
