import CarameloContract

/// The 128-bit FNV-1a hash of a sequence of fields.
///
/// The id of a row without a `request_id` is derived from this hash, which deduplicates repeated imports. The hash must
/// never change: a file that is imported again after an upgrade would get different ids and be booked twice.
struct ImportHash: Hashable, Sendable {
    private(set) var value: UInt128 = 0x6c62_272e_07bb_0142_62b8_2175_6295_c58d

    init() {}

    /// The hash in an id that an import generated; nil for other ids.
    init?(inID requestID: String) {
        guard let name = ["import-", "history-"].first(where: requestID.hasPrefix),
            let value = UInt128(requestID.dropFirst(name.count), radix: 16)
        else { return nil }
        self.value = value
    }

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

    /// The shard of this hash, below ``shardCount``.
    var shard: Int { Int(truncatingIfNeeded: value) & (Self.shardCount - 1) }
    static let shardCount = 64

    /// 32 hexadecimal digits.
    var digits: String {
        let digits = String(value, radix: 16)
        return String(repeating: "0", count: 32 - digits.count) + digits
    }
}

extension ImportHash {
    /// The id for retrying a rejected request. It depends only on the rejected id, so a repeated retry books once.
    static func retryID(after requestID: String) -> String {
        var hash = ImportHash()
        hash.add("retry")
        hash.add(requestID)
        return "retry-" + hash.digits
    }

    /// Whether `id` is `requestID` or one of its retries.
    static func isRetry(_ id: String, of requestID: String) -> Bool {
        var next = requestID
        for _ in 0..<10 where next != id { next = retryID(after: next) }
        return next == id
    }
}

extension BookingRequest {
    /// The hash of the fields that identify a booking. The e-mail address is hashed in lower case. The phone number
    /// and the language are left out, so adding their columns to a file books nobody twice.
    ///
    /// The hash does not depend on the order of the columns or on the file format.
    /// - Parameters:
    ///   - batch: the value of `--batch`.
    ///   - birthDate: the date of birth, if the file has one. Hashing the age would change the id on the next birthday.
    func importHash(batch: String, birthDate: Day? = nil) -> ImportHash {
        var hash = ImportHash()
        hash.add(batch)
        hash.add(passengerName)
        if let birthDate { hash.add(birthDate.description) } else { hash.add(passengerAge) }
        hash.add(email.lowercased())
        hash.add(destination)
        hash.add(hasPet ? 1 : 0)
        hash.add(hasPromotion ? 1 : 0)
        hash.add(flightID)
        hash.add(expiresAt.map { String($0.milliseconds) })
        return hash
    }
}
