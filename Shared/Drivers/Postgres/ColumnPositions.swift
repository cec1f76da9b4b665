import Glibc

/// Maps the names of a result's columns to their positions.
///
/// Each value that is read by name needs a lookup. A `Dictionary` would spend most of that time on a
/// collision-resistant hash, which is unnecessary for names from our own statements.
@safe struct ColumnPositions {
    typealias Name = UnsafeBufferPointer<UInt8>

    /// The position that is returned for a name that several columns share.
    static let ambiguous = -1

    /// A hash table with linear probing. Most of its slots are empty.
    private var slots: [(name: Name, position: Int)?]

    /// - Parameter names: must stay valid for as long as this value is used.
    @unsafe init(_ names: [Name]) {
        unsafe slots = Array(repeating: nil, count: 4 * names.count + 1)
        for position in unsafe names.indices {
            let name = unsafe names[position]
            let slot = unsafe slot(of: name)
            unsafe slots[slot] = (name, slots[slot] == nil ? position : Self.ambiguous)
        }
    }

    subscript(name: StaticString) -> Int? { name.withUTF8Buffer { unsafe slots[slot(of: $0)]?.position } }

    /// The slot that contains the name, or else the empty slot in which to insert it.
    private func slot(of name: Name) -> Int {
        let hash = unsafe name.count &+ 7 &* Int(name.first ?? 0) &+ 31 &* Int(name.last ?? 0)
        var slot = unsafe hash % slots.count
        while let taken = unsafe slots[slot]?.name, unsafe !Self.areEqual(taken, name) {
            slot = unsafe (slot + 1) % slots.count
        }
        return slot
    }

    private static func areEqual(_ left: Name, _ right: Name) -> Bool {
        guard left.count == right.count, let first = left.baseAddress, let second = right.baseAddress else {
            return false
        }
        return unsafe memcmp(first, second, left.count) == 0
    }
}
