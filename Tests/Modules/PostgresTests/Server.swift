import CarameloSupport
import Glibc
import Synchronization
import Testing

@testable import CarameloPostgres

/// The URL of the tests' PostgreSQL server; `nil` if none is configured.
let serverURL = TestEnvironment.hasDatabases ? TestEnvironment.value("DATABASE_URL") : nil

/// Shown for the suites that are skipped without a server.
let serverIsMissing = Comment(rawValue: TestEnvironment.databaseHint)

/// Creates a new connection. `option` is appended to the URL's query.
func connect(_ option: String = "", statementTimeout: Duration = .hang) -> PostgresConnection {
    var url = serverURL ?? ""
    if !option.isEmpty { url += (url.contains("?") ? "&" : "?") + option }
    return PostgresConnection(
        url: url, applicationName: "tests", statementTimeout: statementTimeout, connectSeconds: 60)
}

/// Runs `body` with a temporary table `account (id, balance)`, which has two rows with a balance of 100.
func withAccounts(_ body: (_ table: String) async throws -> Void) async throws {
    let schema = "test_\(UInt64.random(in: 1...UInt64.max))"
    let db = connect()
    try await db.execute(
        script: """
            CREATE SCHEMA \(schema);
            CREATE TABLE \(schema).account (id int PRIMARY KEY, balance int NOT NULL CHECK (balance >= 0));
            INSERT INTO \(schema).account VALUES (1, 100), (2, 100)
            """)
    let result: Result<Void, any Error>
    do { result = .success(try await body("\(schema).account")) } catch { result = .failure(error) }
    try await db.execute(script: "DROP SCHEMA \(schema) CASCADE")
    try result.get()
}

/// A thread-safe counter.
final class Counter: Sendable {
    private let counted = Mutex(0)
    var value: Int { counted.withLock(\.self) }
    func count() { counted.withLock { $0 += 1 } }
}

extension PostgresConnection {
    /// The first value of the first row.
    func number(_ sql: String, _ parameters: [PostgresParameter] = []) throws(PostgresError) -> Int {
        guard let row = try query(sql, parameters).first else { throw PostgresError(.unexpectedResult, "no row") }
        return try row.int(0)
    }

    /// The process id of this connection's backend.
    func process() throws(PostgresError) -> Int { try number("SELECT pg_backend_pid()") }
}
