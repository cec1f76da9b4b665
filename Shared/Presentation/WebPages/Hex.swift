/// Converts between bytes and hexadecimal digits.
package enum Hex {
    private static let digits = Array("0123456789abcdef".utf8)

    package static func text(_ bytes: some Sequence<UInt8>) -> String {
        String(decoding: bytes.flatMap { [digits[Int($0 >> 4)], digits[Int($0 & 15)]] }, as: UTF8.self)
    }

    /// Decodes hexadecimal digits, ignoring white space; returns `nil` for invalid input.
    package static func bytes(_ text: some Sequence<UInt8>) -> [UInt8]? {
        var values: [UInt8] = []
        for character in text where ![0x20, 0x09, 0x0a, 0x0d].contains(character) {
            guard let value = digits.firstIndex(of: (65...70).contains(character) ? character + 32 : character) else {
                return nil
            }
            values.append(UInt8(value))
        }
        guard values.count.isMultiple(of: 2) else { return nil }
        return stride(from: 0, to: values.count, by: 2).map { values[$0] << 4 | values[$0 + 1] }
    }
}
