/// A dictionary of bounded size, which keeps at least the `capacity` entries that were written last.
struct Recent<Key: Hashable & Sendable, Value: Sendable>: Sendable {
    private let capacity: Int
    private var newer: [Key: Value] = [:]
    private var older: [Key: Value] = [:]

    init(capacity: Int = 10_000) { self.capacity = capacity }

    subscript(key: Key) -> Value? {
        get { newer[key] ?? older[key] }
        set {
            if newer.count >= capacity { (older, newer) = (newer, [:]) }
            older[key] = nil
            newer[key] = newValue
        }
    }
}
