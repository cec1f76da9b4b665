import CarameloConnections

/// The connections of a pool, and the rules for who may use them.
///
/// A *dedicated* connection runs on its owner's thread, which its statements block. A *shared* connection has its own
/// thread. Periodic work holds at most half of the shared connections, however slow the server is.
struct PoolState {
    struct Borrower {
        let thread: ConnectionThread?
        let isPeriodic: Bool
    }

    struct Waiter {
        let id: Int
        let borrower: Borrower
        let continuation: CheckedContinuation<PostgresConnection, any Error>
    }

    var capacity: PoolCapacity
    /// The idle connections, least recently used first.
    var idle: [PostgresConnection] = []
    /// The number of idle and lent connections.
    var open = 0
    /// The number of connections that are logging in.
    var opening = 0
    var waiters: [Waiter] = []
    var nextID = 0
    /// For each owner, whether its connection is open or opening.
    var owners: [ObjectIdentifier: Bool] = [:]
    /// The number of connections that periodic work holds.
    var lentToPeriodicWork = 0

    /// The number of shared connections that are open or opening.
    private var shared: Int { open + opening - owners.values.count { $0 } }
    private var maxShared: Int { max(1, capacity.size - owners.count) }
    private var roomForPeriodicWork: Int { max(1, (capacity.current - owners.count) / 2) - lentToPeriodicWork }

    /// Whether the callers that may have a connection outnumber the logins in progress.
    var needsConnection: Bool {
        let periodic = waiters.count(where: \.borrower.isPeriodic)
        return waiters.count - periodic + min(periodic, max(0, roomForPeriodicWork)) > opening
    }

    /// Counts a further connection as opening, if the capacity allows it. A reduced pool opens only shared connections.
    /// - Parameter thread: the owner; `nil` for a shared connection.
    mutating func reserve(for thread: ConnectionThread?) -> Bool {
        guard open + opening < capacity.current else { return false }
        if let owner = thread.map(ObjectIdentifier.init) {
            guard owners[owner] == false, capacity.current == capacity.size else { return false }
            owners[owner] = true
        } else if shared >= maxShared {
            return false
        }
        opening += 1
        return true
    }

    /// Forgets a connection that is closed, or could not be opened.
    mutating func remove(_ connection: PostgresConnection, wasOpen: Bool = true) {
        if wasOpen { open -= 1 } else { opening -= 1 }
        if !connection.ownsThread { owners[ObjectIdentifier(connection.thread)] = false }
    }

    /// Takes the borrower's dedicated connection, or else a shared connection. Another owner's connection is lent only
    /// if the server allows no shared connection.
    mutating func take(for borrower: Borrower) -> PostgresConnection? {
        if borrower.isPeriodic, roomForPeriodicWork <= 0 { return nil }
        let hasNoOther = shared == 0 && open + opening >= capacity.current
        let own = idle.lastIndex { $0.thread === borrower.thread }
        guard let index = own ?? idle.lastIndex(where: { $0.ownsThread || hasNoOther }) else { return nil }
        if borrower.isPeriodic { lentToPeriodicWork += 1 }
        return idle.remove(at: index)
    }

    /// Removes an idle connection that exceeds the capacity, or occupies an owner's place.
    mutating func takeSurplus() -> PostgresConnection? {
        let index = idle.firstIndex { open > capacity.current || $0.ownsThread && shared > maxShared }
        guard let connection = index.map({ idle.remove(at: $0) }) else { return nil }
        remove(connection)
        return connection
    }

    /// Removes the first waiter that may have one of the idle connections.
    mutating func serveWaiter() -> (Waiter, PostgresConnection)? {
        for index in waiters.indices where !idle.isEmpty {
            if let connection = take(for: waiters[index].borrower) { return (waiters.remove(at: index), connection) }
        }
        return nil
    }
}
