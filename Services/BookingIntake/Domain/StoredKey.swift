/// A string that is used as a database key, and compared byte by byte as in PostgreSQL. Swift's `String` would treat
/// the two Unicode forms of é as equal.
struct StoredKey: Hashable {
    let text: String

    init(_ text: String) { self.text = text }

    static func == (left: Self, right: Self) -> Bool { left.text.utf8.elementsEqual(right.text.utf8) }
}
