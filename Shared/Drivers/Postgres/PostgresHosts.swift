import CarameloLocking

/// Searches the hosts of a connection URL for the primary.
///
/// libpq always tries the first host first. After a failover that host may be down, and each new connection would wait
/// for its timeout. This search therefore begins with the last known primary.
struct PostgresHosts {
    /// A host and its port, as settings of libpq that replace the URL's lists.
    typealias Host = [(String, String)]

    /// The index of the last known primary, keyed by URL and shared by all connections of the process.
    private static let lastPrimary = Locked<[String: Int]>([:])

    private let url: String
    private let hosts: [Host]

    init(_ url: PostgresURL) {
        self.url = url.text
        hosts = Self.hosts(in: url.options) ?? [[]]
    }

    /// A URL for each host, which also leads to a standby.
    var separateURLs: [String] {
        hosts.map { host in
            let options = (host + [("target_session_attrs", "any")]).map {
                "\($0)=\(PostgresURL.escaped($1[...], "%&="))"
            }
            return url + (url.contains("?") ? "&" : "?") + options.joined(separator: "&")
        }
    }

    /// Splits the URL's lists of hosts and ports into separate hosts.
    /// - Returns: `nil` if libpq should choose the host itself, for example because the URL has only one host or
    ///   does not ask for the primary.
    private static func hosts(in options: [String: String]) -> [Host]? {
        let wantsPrimary = ["read-write", "primary"].contains(options["target_session_attrs"] ?? "read-write")
        guard wantsPrimary, options["hostaddr"] == nil else { return nil }
        let names = items(of: options["host"])
        let ports = items(of: options["port"])
        guard names.count > 1, !names.contains("") else { return nil }
        // A single port applies to all hosts.
        if ports.count <= 1 { return names.map { [("host", $0)] } }
        guard ports.count == names.count else { return nil }
        return zip(names, ports).map { [("host", $0), ("port", $1.isEmpty ? "5432" : $1)] }
    }

    static func items(of list: String?) -> [String] {
        list?.split(separator: ",", omittingEmptySubsequences: false).map(String.init) ?? []
    }

    /// Tries each host in turn, beginning with the last known primary.
    /// - Returns: the first connection that `connect` makes.
    /// - Throws: an error that joins the messages of all hosts, in the URL's order.
    func first<Connection>(
        _ connect: (Host) throws(PostgresError) -> Connection
    ) throws(PostgresError) -> Connection {
        let start = Self.lastPrimary.withLock { $0[url] ?? 0 }
        var reasons = hosts.map { _ in "" }
        var code = PostgresError.Code.connectionLost
        for step in hosts.indices {
            let index = (start + step) % hosts.count
            do throws(PostgresError) {
                let connection = try connect(hosts[index])
                if index != start { Self.lastPrimary.withLock { $0[url] = index } }
                return connection
            } catch {
                reasons[index] = error.message
                if error.code == .connectionLimit { code = error.code }
            }
        }
        throw PostgresError(code, reasons.joined(separator: "; "))
    }
}
