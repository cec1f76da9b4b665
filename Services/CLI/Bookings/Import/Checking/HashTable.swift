/// A dictionary with one entry for each row of a list, which must fit into little memory.
///
/// It keeps only 64 bits of each key. It is divided into shards, because a dictionary is copied whenever it grows.
struct HashTable<Value> {
    /// With this number, the rows of the largest workbook fit into the shards just before these double their size.
    private static var shardCount: Int { 96 }

    private var shards = [[UInt64: Value]](repeating: [:], count: shardCount)

    subscript(hash: ImportHash) -> Value? {
        get { shards[Self.shard(of: hash)][hash.folded] }
        set { shards[Self.shard(of: hash)][hash.folded] = newValue }
    }

    private static func shard(of hash: ImportHash) -> Int { Int(hash.folded % UInt64(shardCount)) }
}

extension ImportHash {
    fileprivate var folded: UInt64 { UInt64(truncatingIfNeeded: value ^ value >> 64) }
}
