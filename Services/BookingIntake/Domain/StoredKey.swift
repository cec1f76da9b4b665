/// A text that is a key in the database. It is compared by bytes, as PostgreSQL does. Swift's `String` would treat
/// two Unicode forms of é as equal.
struct StoredKey: Hashable {
    private let bytes: [UInt8]

    init(_ text: String) { bytes = Array(text.utf8) }

    var text: String { String(decoding: bytes, as: UTF8.self) }
}
