/// A text that is a key in the database. It is compared by bytes, as PostgreSQL does. Swift's `String` would treat
/// two Unicode forms of é as equal.
struct StoredKey: Hashable {
    let text: String

    init(_ text: String) { self.text = text }

    static func == (left: Self, right: Self) -> Bool { left.text.utf8.elementsEqual(right.text.utf8) }
}
