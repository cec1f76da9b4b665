/// Stands for an erased e-mail address until its erasure is complete. The text has the form `BEFORE.AFTER.HASH`. The
/// numbers of bytes before and after the `@` let a search find the address within any text.
package struct AddressHash: Codable, Sendable, Hashable {
    /// The numbers of bytes on each side of an address's first `@`.
    package struct Shape: Sendable, Hashable {
        package let before: Int
        package let after: Int
    }

    package let text: String

    package init(text: String) { self.text = text }

    package init(of address: String) { self.init(lowercase: ArraySlice(address.lowercased().utf8)) }

    package init(lowercase address: ArraySlice<UInt8>) {
        let before = address.prefix { $0 != UInt8(ascii: "@") }.count
        let hash = String(ContentHash(of: [Array(address)]).bits, radix: 16)
        text = "\(before).\(max(0, address.count - before - 1)).\(hash)"
    }

    /// Nil if the text is malformed.
    package var shape: Shape? {
        let parts = text.split(separator: ".")
        guard parts.count == 3, let before = UInt16(parts[0]), let after = UInt16(parts[1]) else { return nil }
        return Shape(before: Int(before), after: Int(after))
    }

    package init(from decoder: any Decoder) throws { text = try decoder.singleValueContainer().decode(String.self) }

    package func encode(to encoder: any Encoder) throws {
        var container = encoder.singleValueContainer()
        try container.encode(text)
    }
}
