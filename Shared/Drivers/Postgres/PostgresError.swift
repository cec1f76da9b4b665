/// A failure of PostgreSQL or of the connection to it.
package struct PostgresError: Error, Sendable, CustomStringConvertible {
    package enum Code: Sendable, Equatable {
        /// There is no connection, or it was lost. A `COMMIT` in flight may have taken effect.
        case connectionLost
        /// The server or its pooler has reached its connection limit.
        case connectionLimit
        /// The wait for a response or for a free connection has timed out. A statement in flight may still take effect.
        case timedOut
        /// The server refused a statement, with its SQLSTATE of five characters.
        case server(sqlState: String)
        /// The result differs from what the caller expects: a column or row is missing, or a value is null or has
        /// another type.
        case unexpectedResult
    }

    package let code: Code
    /// The message of the server or the client library. For SQLSTATE class 22 (data exception), it may quote a value.
    package let message: String

    package init(_ code: Code, _ message: String) {
        self.code = code
        self.message = message
    }

    /// A description for logs, which omits messages that may quote a statement's values.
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

    /// Whether the cause is the server's state, so that the same statement may succeed later. The server may be
    /// unreachable, starting, stopping, read-only, out of resources or too slow, a lock may be held for too long, or
    /// the login or access to a table may be refused.
    package var isUnavailable: Bool {
        switch code {
        case .connectionLost, .connectionLimit, .timedOut: true
        case .server(let state):
            ["08", "28", "53", "57", "58", "3D000", "25006", "25P03", "25P04", "42501", "55P03"]
                .contains { state.hasPrefix($0) }
        case .unexpectedResult: false
        }
    }

    /// Whether the error is a deadlock or a serialization failure, after which the statement can be retried at once.
    /// `transaction` and `query` throw such an error only after their own retries.
    package var isRetryable: Bool {
        code == .server(sqlState: "40001") || code == .server(sqlState: "40P01")
    }

    /// Whether the statement has waited for a lock for longer than `lock_timeout`.
    package var isLockTimeout: Bool { code == .server(sqlState: "55P03") }

    /// Whether the error can repeat for as long as this session lasts, although a new connection would work.
    /// - The server is read-only. After a failover, the same address may reach the new primary.
    /// - The server reports an internal error. For example, a statement that was prepared while a dump was loaded keeps
    ///   referring to the dropped functions.
    var needsNewSession: Bool { code == .server(sqlState: "25006") || code == .server(sqlState: "XX000") }

    /// Whether a prepared statement no longer matches its tables after a migration, or no longer exists on the server.
    var isStaleStatement: Bool {
        code == .server(sqlState: "0A000") || code == .server(sqlState: "26000")
    }
}
