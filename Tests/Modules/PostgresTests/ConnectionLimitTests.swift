import CarameloSupport
import Testing

@testable import CarameloPostgres

@Suite("Connection limits", .enabled(if: serverURL != nil, serverIsMissing))
struct ConnectionLimitTests {
    private let role = "limited_\(UInt32.random(in: 0...UInt32.max))"
    /// Logs in as `role`, which may have two connections.
    private let url: String

    init() async throws {
        url = try #require(serverURL).replacing("postgres@", with: role + "@")
        try await connect().execute(script: "CREATE ROLE \(role) LOGIN CONNECTION LIMIT 2")
    }

    @Test("A refused login is not mistaken for an outage while other clients connect and disconnect")
    func competingLogins() async {
        await withTaskGroup { group in
            for _ in 0..<6 {
                group.addTask {
                    for _ in 0..<20 {
                        let connection = PostgresConnection(url: url, applicationName: "tests", connectSeconds: 60)
                        if let failure = await connection.open() { #expect(failure.code == .connectionLimit) }
                        await connection.close()
                    }
                }
            }
        }
    }

    @Test("Callers share the open connections when the server refuses more, and the pool grows again afterwards")
    func sharing() async throws {
        let pool = PostgresPool(url: url, applicationName: "tests", size: 6, waitTimeout: .hang, connectSeconds: 60)
        try await pool.with { _ in }
        try await withThrowingTaskGroup { group in
            for _ in 0..<30 {
                group.addTask {
                    try await pool.with { connection in
                        // The first callers keep their connections, so that the others have to log in.
                        try await eventually("the limit is known") { pool.shortage?.code == .connectionLimit }
                        _ = try await connection.query("SELECT 1")
                    }
                }
            }
            try await group.waitForAll()
        }
        try await connect().execute(script: "ALTER ROLE \(role) CONNECTION LIMIT -1")
        try await eventually("the pool has its size again") {
            await pool.checkConnectionLimit()
            return pool.shortage == nil
        }
    }
}
