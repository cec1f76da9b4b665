import CarameloPostgres
import Testing

@Suite("Connection URLs")
struct URLTests {
    @Test(
        "Valid URLs are accepted",
        arguments: [
            "postgres://postgres@127.0.0.1:5432/bookings", "postgresql://a:p%40ss@db/bookings?sslmode=verify-full",
            "postgres://a@one:5432,two:5433/b?target_session_attrs=read-write", "postgres://a@one,two/b",
            "postgres:///b?host=/run/postgresql", "postgres://[::1]:5432/b", "postgres://",
        ])
    func valid(_ url: String) {
        #expect(PostgresConnection.problem(inURL: url) == nil)
    }

    @Test(
        "Invalid URLs are refused without revealing the password",
        arguments: [
            ("", "it must begin with postgres:// or postgresql://"),
            ("host=db password=hidden", "it must begin with postgres:// or postgresql://"),
            ("postgres://a:hid%zzen@db/b", "invalid percent-encoded token"),
            ("postgres://a:hidden@[::1/b", "end of string reached when looking for matching \"]\" in IPv6"),
            ("postgres://a:hidden@[::1]x/b", "unexpected character \"x\" at position"),
            ("postgres://a:hidden@db/b?colour=red", "invalid URI query parameter"),
            ("postgres://a:hidden@db/b?password", "missing key/value separator \"=\" in URI query parameter"),
            ("postgres://a:hidden@db:0/b", "a port must be a number from 1 to 65535"),
            ("postgres://a:hidden@db:x/b", "a port must be a number from 1 to 65535"),
            ("postgres://a:hidden@db/b?sslmode=on", "sslmode must be one of"),
        ])
    func invalid(_ url: String, _ problem: String) throws {
        let text = try #require(PostgresConnection.problem(inURL: url))
        #expect(text.hasPrefix(problem))
        #expect(!text.contains("hid"))
    }

    @Test(
        "The address names each host with its port",
        arguments: [
            ("postgres://a:hidden@db/b", "db:5432/b"), ("postgres://a@", "localhost:5432/a"),
            ("postgres://a@db1,db2,db3/b", "db1:5432,db2:5432,db3:5432/b"),
            ("postgres://a@db1:1,db2,[::1]:3/b", "db1:1,db2:5432,[::1]:3/b"),
            ("postgres:///b?host=db1,db2&port=6432", "db1:6432,db2:6432/b"),
        ])
    func address(_ url: String, _ address: String) {
        #expect(PostgresConnection.address(inURL: url) == address)
    }

    @Test("An invalid URL is also reported when the connection is used")
    func use() async throws {
        let db = PostgresConnection(url: "postgres://a:hid%zzen@db/b", applicationName: "tests")
        let error = await #expect(throws: PostgresError.self) { try await db.query("SELECT 1") }
        #expect(error?.message == "invalid percent-encoded token (a % is written as %25)")
    }
}
