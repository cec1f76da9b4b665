import CarameloConnections
import CarameloContract
import CarameloPostgres
import CarameloRuntime
import Logging

/// Runs transactions and statements in the current epoch. The statements belong to the subjects and to `Rows`.
///
/// All replicas take locks in the same order, so that they don't deadlock: inbox rows, a group, new request ids
/// (sorted), stored bookings (by number), customers (by address), flights (by id), the holds of publishers (by name).
/// The lock of a flight also protects its held seats. After a flight or destination come `lock_offers`, the outdated
/// offers (by subject), and the offers.
struct Database: Sendable {
    let pool: PostgresPool
    /// The servers that the URL names.
    let servers: [DatabaseServer]
    let logger: Logger
    /// The currency in this replica's settings.
    let currency: Currency
    let highWaterMark = HighWaterMark()
    let locks: LockIsolation
    /// Keeps all statements from a database that is not the installation's; nil to run them on any database.
    private(set) var admission: Admission?

    /// - Parameters:
    ///   - url: a libpq connection URI.
    ///   - files: the TLS files, unless the URI specifies other files.
    init(url: String, files: TLSFiles, currency: Currency = .cop, logger: Logger) {
        pool = PostgresPool(url: url, applicationName: "booking-intake", files: files, size: 6)
        servers = PostgresConnection.servers(inURL: url).map { DatabaseServer(url: $0, files: files) }
        self.currency = currency
        self.logger = logger
        locks = LockIsolation(logger: logger) { [pool] in pool.delay }
    }

    /// The same database, with the same connections, whose statements need the admission.
    func guarded(by admission: Admission) -> Self {
        var guarded = self
        guarded.admission = admission
        return guarded
    }

    /// Runs `body` in one transaction.
    /// - Parameter lockWait: how long a statement may wait for a lock; with `nil`, only the statement timeout applies.
    /// - Throws: ``DependencyUnavailable`` while the database is unavailable; ``LockTimeout``; otherwise the database's
    ///   error.
    func inTransaction<T: Sendable>(
        lockWait: Duration? = nil, _ body: @Sendable (isolated PostgresConnection) throws(PostgresError) -> T
    ) async throws -> T {
        try await checkingAvailability(lockWait: lockWait) {
            try await pool.transaction { connection throws(PostgresError) in
                if let lockWait { connection.limitLockWaits(to: lockWait) }
                return try body(connection)
            }
        }
    }

    /// Runs `body` in autocommit mode: each round trip is a transaction of its own.
    /// - Parameter lockWait: applies to the first round trip only.
    /// - Throws: as ``inTransaction(lockWait:_:)``.
    func inStatements<T: Sendable>(
        lockWait: Duration? = nil, _ body: @Sendable (isolated PostgresConnection) throws(PostgresError) -> T
    ) async throws -> T {
        try await checkingAvailability(lockWait: lockWait) {
            try await pool.with { connection in
                try await connection.statements { connection throws(PostgresError) in
                    if let lockWait { connection.limitLockWaits(to: lockWait) }
                    return try body(connection)
                }
            }
        }
    }

    /// Runs one statement as a transaction of its own.
    /// - Throws: as ``inTransaction(lockWait:_:)``.
    @discardableResult
    func run(_ statement: PostgresStatement) async throws -> PostgresRows {
        try await checkingAvailability { try await pool.with { connection in try await connection.run(statement) } }
    }

    /// Runs statements in one round trip. Each statement sees what was committed before it began.
    /// - Throws: as ``inTransaction(lockWait:_:)``.
    func run(together statements: [PostgresStatement]) async throws -> [PostgresRows] {
        try await inStatements { connection throws(PostgresError) in
            try statements.map { connection.enqueue($0) }.map { statement throws(PostgresError) in
                try connection.rows(of: statement)
            }
        }
    }

    /// Runs `body` in the current epoch, and converts the driver's errors as ``inTransaction(lockWait:_:)`` describes.
    func checkingAvailability<T>(lockWait: Duration? = nil, _ body: () async throws -> T) async throws -> T {
        do {
            return try await inEpoch(body)
        } catch let error as PostgresError where error.isLockTimeout && lockWait != nil {
            throw LockTimeout()
        } catch let error as PostgresError where error.isUnavailable || error.needsEpoch {
            throw DependencyUnavailable("PostgreSQL", error)
        }
    }

    /// Runs `body` on an admitted database. If `checked_epoch()` fails because the database may have lost data, begins
    /// a new epoch and runs `body` again.
    private func inEpoch<T>(_ body: () async throws -> T) async throws -> T {
        do {
            return try await onAdmittedDatabase(body)
        } catch let error as PostgresError where !error.isLockTimeout {
            // The URL may lead to another database by now, or when the connection is opened again.
            admission?.doubt()
            if !error.isUnavailable { try await admission?.require() }
            guard error.needsEpoch else { throw error }
            do {
                try await beginEpoch()
            } catch let error as PostgresError {
                // Without an epoch no message can be handled, so the failure must not use up a message's attempts.
                throw DependencyUnavailable("PostgreSQL", error)
            }
            return try await onAdmittedDatabase(body)
        }
    }

    private func onAdmittedDatabase<T>(_ body: () async throws -> T) async throws -> T {
        let id = try await admission?.require()
        return try await RequiredDatabase.$id.withValue(id) { try await body() }
    }
}
