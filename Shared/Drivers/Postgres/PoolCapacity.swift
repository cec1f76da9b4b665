/// The adaptive size limit of a connection pool, which shrinks when the server refuses connections.
///
/// All replicas share the server's connection limit. A pool that reaches the limit releases a third of its connections,
/// and then grows by one connection at a time. This leaves connections for a replica or a quarantine process that has
/// none.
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

    /// Records that a connection was opened. After an outage, this restores the full size. After a connection limit it
    /// does not, because the new connection may have been the server's last.
    mutating func recordSuccess() {
        if shortage?.code != .connectionLimit { self = Self(size: size) }
    }

    /// Records that the server has accepted a connection in addition to the pool's connections. The capacity grows by
    /// one.
    mutating func recordSpareConnection() {
        if current == size { shortage = nil } else { current += 1 }
        recordSuccess()
    }
}
