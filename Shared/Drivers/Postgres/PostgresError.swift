/// A failure of PostgreSQL or of the connection to it.
package struct PostgresError: Error, Sendable, CustomStringConvertible {
    package enum Code: Sendable, Equatable {
        /// There is no connection, or it was lost. A `COMMIT` on its way may have taken effect.
        case connectionLost
        /// The server or its pooler has no room for another connection.
        case connectionLimit
        /// No response, or no free connection, in time. A statement on its way may still take effect.
        case timedOut
        /// The server refused a statement, with its SQLSTATE of five characters.
        case server(sqlState: String)
        /// The result is not what the caller expects: no such column or row, a null, another type.
        case unexpectedResult
    }

    package let code: Code
    /// The message of the server or the client library. In class 22 (a value was refused) it may quote the value.
    package let message: String

    init(_ code: Code, _ message: String) {
        self.code = code
        self.message = message
    }

    /// The kind and the message for logs, without any value of a statement.
    package var description: String {
        switch code {
        case .connectionLost: "PostgreSQL is unavailable: \(message)"
        case .connectionLimit: "PostgreSQL has reached a connection limit: \(message)"
        case .timedOut: "PostgreSQL took too long: \(message)"
        case .server(let state) where state.hasPrefix("22"): "PostgreSQL refused a value (SQLSTATE \(state))"
        case .server(let state): "PostgreSQL: \(message) (SQLSTATE \(state))"
        case .unexpectedResult: "unexpected result from PostgreSQL: \(message)"
        }
    }

    /// Whether the server is at fault, so that the same statement may succeed later. It may be unreachable, starting,
    /// stopping, read-only, out of resources, too slow or locked for too long, or refuse the login or a table.
    package var isUnavailable: Bool {
        switch code {
        case .connectionLost, .connectionLimit, .timedOut: true
        case .server(let state):
            ["08", "28", "53", "57", "58", "3D000", "25006", "25P03", "25P04", "42501", "55P03"]
                .contains { state.hasPrefix($0) }
        case .unexpectedResult: false
        }
    }

    /// Whether the statement can be retried at once, after a deadlock or a conflict between transactions.
    /// `transaction` and `query` have done so many times before they throw this.
    package var isRetryable: Bool {
        code == .server(sqlState: "40001") || code == .server(sqlState: "40P01")
    }

    /// Whether the statement has waited for a lock for longer than `lock_timeout`.
    package var isLockTimeout: Bool { code == .server(sqlState: "55P03") }

    /// Whether the server is read-only: after a failover the address may lead to another one.
    var isReadOnly: Bool { code == .server(sqlState: "25006") }

    /// Whether a prepared statement no longer fits the tables, after a migration, or is gone from the server.
    var isStaleStatement: Bool {
        code == .server(sqlState: "0A000") || code == .server(sqlState: "26000")
    }
}
