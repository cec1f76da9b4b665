/// The 128-bit FNV-1a hash of a sequence of fields.
///
/// Stored request ids are derived from this hash, so it must never change.
struct ImportHash: Hashable, Sendable {
    private(set) var value: UInt128 = 0x6c62_272e_07bb_0142_62b8_2175_6295_c58d

    init(_ texts: String?...) { for text in texts { add(text) } }

    /// Adds a text: its UTF-8 length as eight bytes, little-endian, then its bytes. Nil is the single byte 255.
    mutating func add(_ text: String?) {
        guard let text else { return mix(255) }
        add(text.utf8.count)
        for byte in text.utf8 { mix(byte) }
    }

    /// Adds a number as eight bytes, little-endian.
    mutating func add(_ number: Int) {
        for shift in stride(from: 0, to: 64, by: 8) { mix(UInt8(truncatingIfNeeded: number >> shift)) }
    }

    private mutating func mix(_ byte: UInt8) {
        value = (value ^ UInt128(byte)) &* 0x0000_0000_0100_0000_0000_0000_0000_013b
    }

    /// 32 hexadecimal digits.
    var digits: String {
        let digits = String(value, radix: 16)
        return String(repeating: "0", count: 32 - digits.count) + digits
    }
}

extension ImportHash {
    /// The id for retrying a rejected request. It depends only on the rejected id, so a repeated retry books once.
    static func retryID(after requestID: String) -> String { "retry-" + ImportHash("retry", requestID).digits }

    /// Whether `id` is `requestID` or one of its first retries.
    static func isRetry(_ id: String, of requestID: String) -> Bool {
        guard id.hasPrefix("retry-") else { return id == requestID }
        return sequence(first: requestID, next: retryID).prefix(10).contains(id)
    }

    /// Whether an import has generated the id.
    static func isGenerated(_ id: String) -> Bool {
        ["import-", "history-", "retry-"].contains { id.hasPrefix($0) && id.utf8.count == $0.utf8.count + 32 }
    }
}
