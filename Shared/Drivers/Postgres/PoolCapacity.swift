/// How many connections a pool may keep, given what the server has refused.
///
/// All replicas share the server's limit. A pool that meets the limit releases a third of its connections, and then
/// grows by one connection at a time. That leaves room for a replica or a quarantine process that has no connection.
struct PoolCapacity {
    /// The capacity while the server accepts all connections.
    let size: Int
    private(set) var current: Int
    /// Why the capacity is reduced; `nil` if the pool has its full size.
    private(set) var shortage: PostgresError?

    init(size: Int) {
        self.size = max(1, size)
        current = self.size
    }

    /// Records that a connection could not be opened.
    /// - Parameter open: how many connections the pool has.
    mutating func recordFailure(_ error: PostgresError, open: Int) {
        shortage = error
        current = max(1, error.code == .connectionLimit ? open - open / 3 : open)
    }

    /// Records that a connection was opened. That ends an outage, but may have taken the last free connection.
    mutating func recordSuccess() {
        if shortage?.code != .connectionLimit { self = Self(size: size) }
    }

    /// Records that the server had room for a connection besides those of the pool.
    mutating func recordSpareConnection() {
        if current == size { shortage = nil } else { current += 1 }
        recordSuccess()
    }
}
