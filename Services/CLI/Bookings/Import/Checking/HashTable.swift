/// A dictionary with one entry for each row of a list, which must fit into little memory.
///
/// It keeps only 64 bits of each key, in short sorted arrays. A `Dictionary` would leave up to 60% of its slots empty,
/// and needs three times its size while it grows.
struct HashTable<Value> {
    private var shards = [[(key: UInt64, value: Value)]](repeating: [], count: 1_024)

    subscript(hash: ImportHash) -> Value? {
        let (shard, index, isPresent) = position(of: hash.folded)
        return isPresent ? shards[shard][index].value : nil
    }

    mutating func set(_ value: Value, for hash: ImportHash) {
        let (shard, index, isPresent) = position(of: hash.folded)
        if isPresent {
            shards[shard][index].value = value
            return
        }
        let count = shards[shard].count
        // An array would double its capacity.
        if count == shards[shard].capacity { shards[shard].reserveCapacity(count + count / 8 + 8) }
        shards[shard].insert((hash.folded, value), at: index)
    }

    private func position(of key: UInt64) -> (shard: Int, index: Int, isPresent: Bool) {
        let shard = Int(key % UInt64(shards.count))
        let entries = shards[shard]
        var (low, high) = (0, entries.count)
        while low < high {
            let middle = (low + high) / 2
            if entries[middle].key < key { low = middle + 1 } else { high = middle }
        }
        return (shard, low, low < entries.count && entries[low].key == key)
    }
}

extension ImportHash {
    fileprivate var folded: UInt64 { UInt64(truncatingIfNeeded: value ^ value >> 64) }
}
