import CarameloSupport
import Testing

@testable import CarameloPostgres

@Suite("A required database", .enabled(if: TestEnvironment.hasDatabases, "\(TestEnvironment.databaseHint)"))
struct RequiredDatabaseTests {
    @Test("keeps statements from an open connection, and from a new one, that leads elsewhere")
    func otherDatabase() async throws {
        let connection = PostgresConnection(
            url: TestEnvironment.shared.databaseURL("postgres"), applicationName: "tests", connectSeconds: 60)
        let own = try await connection.query("SELECT \(RequiredDatabase.prefix)")[0].string(0) + "7"
        for _ in 1...2 {
            let error = await #expect(throws: PostgresError.self) {
                try await RequiredDatabase.$id.withValue("1/2/7") { try await connection.query("SELECT 1") }
            }
            #expect(error?.code == .connectionLost)
            await connection.close()
        }
        let rows = try await RequiredDatabase.$id.withValue(own) { try await connection.query("SELECT 1") }
        #expect(rows.count == 1)
        await connection.close()
    }
}
