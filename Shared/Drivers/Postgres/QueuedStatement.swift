/// A statement that waits for the connection's next round trip. ``PostgresConnection/rows(of:)`` returns its result.
package final class QueuedStatement {
    let sql: String
    let parameters: [PostgresParameter]
    /// Set when the statement has succeeded.
    var rows: PostgresRows?

    init(_ sql: String, _ parameters: [PostgresParameter] = []) {
        self.sql = sql
        self.parameters = parameters
    }
}

extension PostgresConnection {
    /// Queues a statement to be sent together with the next statement or with the commit, which saves a round trip. The
    /// statements run in order. If this statement fails, the call that sends it throws the error.
    ///
    /// Call it only in the body of `transaction` or `statements`. In `statements`, the statements of one round trip
    /// share a transaction.
    @discardableResult
    package func enqueue(_ statement: PostgresStatement) -> QueuedStatement {
        let (sql, parameters) = statement.rendered()
        return enqueue(QueuedStatement(sql, parameters))
    }

    /// Makes the following statements of the current transaction fail if they wait for a lock for longer than `limit`.
    package func limitLockWaits(to limit: Duration) {
        enqueue("SELECT set_config('lock_timeout', \(String(Int(limit / .milliseconds(1)))), true)")
    }

    /// Lets the current transaction commit without waiting for the disk. A crash of the server may then undo it.
    package func commitAsynchronously() { enqueue("SELECT set_config('synchronous_commit', 'off', true)") }
}
