import Testing

@testable import CarameloPostgres

@Suite("Several hosts")
struct HostsTests {
    /// Searches the hosts of a URL.
    /// - Returns: the hosts that were tried, in order. The search stops at `primary`.
    private func tried(_ url: String, primary: String? = nil) throws -> [String] {
        var tried: [String] = []
        _ = try? PostgresHosts(PostgresURL(url)).first { host throws(PostgresError) in
            tried.append(host.map(\.1).joined(separator: ":"))
            if tried.last != primary { throw PostgresError(.connectionLost, "no") }
        }
        return tried
    }

    @Test(
        "Each host is tried with its port",
        arguments: [
            ("postgres://a:1,b:2/d", ["a:1", "b:2"]), ("postgres://a:1,[::1]/d", ["a:1", "::1:5432"]),
            ("postgres:///d?host=a,b&port=7", ["a", "b"]),
            ("postgres://a:1,b:2/d?target_session_attrs=primary", ["a:1", "b:2"]),
        ])
    func split(_ url: String, _ hosts: [String]) throws {
        #expect(try tried(url) == hosts)
    }

    @Test(
        "libpq chooses the host if the URL has only one host or selects another strategy",
        arguments: [
            "postgres://a/d", "postgres:///d", "postgres://a,b/d?target_session_attrs=any",
            "postgres://a,b/d?hostaddr=127.0.0.1,127.0.0.2", "postgres:///d?host=a,b&port=1,2,3",
        ])
    func whole(_ url: String) throws {
        #expect(try tried(url) == [""])
    }

    @Test("The search starts at the last primary, and finds the first host when that is the primary again")
    func remembered() throws {
        let url = "postgres://a:1,b:2,c:3/remembered"
        #expect(try tried(url, primary: "b:2") == ["a:1", "b:2"])
        #expect(try tried(url, primary: "b:2") == ["b:2"])
        #expect(try tried(url) == ["b:2", "c:3", "a:1"])
        #expect(try tried(url, primary: "a:1") == ["b:2", "c:3", "a:1"])
        #expect(try tried(url, primary: "a:1") == ["a:1"])
    }

    @Test("Each server gets a URL of its own, with the other settings")
    func separate() throws {
        let urls = PostgresConnection.servers(inURL: "postgres://u:p%40@a:1,[::1],%2Frun%2Fa%26b/d?sslmode=require")
        #expect(urls.map(PostgresConnection.address) == ["a:1/d", "[::1]:5432/d", "/run/a&b:5432/d"])
        let options = try PostgresURL(urls[0]).options
        #expect(
            [options["password"], options["sslmode"], options["target_session_attrs"]] == ["p@", "require", "any"])
    }

    @Test("The error has the reason of each host")
    func reasons() async throws {
        let db = PostgresConnection(url: "postgres://127.0.0.1:1,127.0.0.1:2/none", applicationName: "tests")
        let error = await #expect(throws: PostgresError.self) { try await db.query("SELECT 1") }
        #expect(error?.isUnavailable == true)
        #expect(error?.message.contains("port 1 failed") == true)
        #expect(error?.message.contains("port 2 failed") == true)
    }
}
