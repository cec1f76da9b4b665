import CarameloCLibPQ
import CarameloConnections
import Glibc

extension PostgresLink {
    /// The kernel ends a connection to a machine that has not answered for 10 s, whether it is idle or waits for a
    /// result. A server that is only slow still answers these probes.
    private static let keepalives = [
        ("keepalives_idle", "4"), ("keepalives_interval", "2"), ("keepalives_count", "3"),
        ("tcp_user_timeout", "10000"),
    ]

    /// Connects and logs in. The timeout applies to each host and address of the URL, and excludes DNS lookups. Unless
    /// the URL says otherwise, the server must be writable: the primary, not a standby.
    static func connect(
        url: String, applicationName: String, files: TLSFiles, timeoutSeconds: Int
    ) throws(PostgresError) -> PostgresLink {
        let url = try read(url)
        // libpq's own default verifies nothing, and does without TLS if the server has none.
        let isVerified = unsafe getenv("PGSSLMODE") == nil && (files.authorities != nil || url.namesAuthorities)
        var settings = keepalives + [("application_name", applicationName), ("target_session_attrs", "read-write")]
        for (name, value) in [
            ("sslrootcert", files.authorities), ("sslcert", files.certificate), ("sslkey", files.key),
            ("sslmode", isVerified ? "verify-full" : nil),
        ] {
            if let value { settings.append((name, value)) }
        }
        // libpq uses the last value of a setting, so the URL (`dbname`) can change those before it.
        settings += [("dbname", url.text), ("client_encoding", "UTF8"), ("connect_timeout", String(timeoutSeconds))]
        let mustBeWritable = (url.options["target_session_attrs"] ?? "read-write") == "read-write"
        return try PostgresHosts(url).first { host throws(PostgresError) in
            if mustBeWritable { return try openWritable(settings + host, within: .seconds(timeoutSeconds)) }
            let link = try open(settings + host)
            _ = try link.isWritable(within: .seconds(timeoutSeconds))
            return link
        }
    }

    private static func read(_ url: String) throws(PostgresError) -> PostgresURL {
        do { return try PostgresURL(url) } catch { throw PostgresError(.connectionLost, error.description) }
    }

    /// libpq believes what it is told at the login. PgBouncer tells its server's role as of its first connection, and
    /// that may have been promoted or demoted since. So the server itself is asked, too.
    private static func openWritable(
        _ settings: [(String, String)], within limit: Duration
    ) throws(PostgresError) -> PostgresLink {
        let link: PostgresLink
        do throws(PostgresError) {
            link = try open(settings)
        } catch {
            guard error.message.contains("session is read-only") else { throw error }
            let unverified = try open(settings + [("target_session_attrs", "any")])
            guard try unverified.isWritable(within: limit) else { throw error }
            return unverified
        }
        guard try link.isWritable(within: limit) else {
            throw PostgresError(.connectionLost, "the server behind \(link.address) is read-only")
        }
        return link
    }

    /// The first statement of a connection. A pooler accepts each login, but holds this statement until a session is
    /// free.
    private func isWritable(within limit: Duration) throws(PostgresError) -> Bool {
        do {
            return try run(script: "SHOW transaction_read_only", within: limit).text(row: 0, column: 0) == "off"
        } catch {
            guard error.code == .timedOut || error.message.contains("query_wait_timeout") else { throw error }
            throw PostgresError(
                .connectionLimit,
                "\(address) accepted the login, but provided no session in time; PgBouncer does so while all connections "
                    + "of its pool are in use (default_pool_size), or while its server is unavailable")
        }
    }

    private static func open(_ settings: [(String, String)]) throws(PostgresError) -> PostgresLink {
        let keywords = CStrings(settings.map(\.0) + [nil])
        let values = CStrings(settings.map(\.1) + [nil])
        let opened = unsafe keywords.withPointers { keywords in
            unsafe values.withPointers { values in unsafe PQconnectdbParams(keywords, values, 1) }
        }
        guard let opened = unsafe opened else { throw PostgresError(.connectionLost, "out of memory") }
        guard unsafe PQstatus(opened) == CONNECTION_OK, unsafe PQsetnonblocking(opened, 1) == 0 else {
            // A line for each address that was tried; lines that begin with a tab only guess.
            let lines = unsafe String(cString: PQerrorMessage(opened)).split(separator: "\n")
            let message = lines.filter { !$0.hasPrefix("\t") }.joined(separator: "; ")
            let code: PostgresError.Code =
                unsafe isAtConnectionLimit(opened, message) ? .connectionLimit : .connectionLost
            unsafe PQfinish(opened)
            throw PostgresError(code, message + hint(on: message))
        }
        unsafe PQsetNoticeProcessor(opened, { _, _ in }, nil)
        return unsafe PostgresLink(opened)
    }

    /// Whether a login was refused because of a connection limit.
    ///
    /// PgBouncer names the setting, such as `(max_client_conn)`. PostgreSQL translates its messages, and libpq shows
    /// the SQLSTATE of a login only if the verbosity was set before. So a login that the server has refused is
    /// repeated.
    private static func isAtConnectionLimit(_ failed: OpaquePointer, _ message: String) -> Bool {
        if message.contains("(max_") { return true }
        // Two spaces follow the severity of a server's message.
        guard message.contains(":  "), unsafe PQconnectionNeedsPassword(failed) == 0 else { return false }
        unsafe PQsetErrorVerbosity(failed, PQERRORS_SQLSTATE)
        unsafe PQreset(failed)
        return unsafe String(cString: PQerrorMessage(failed)).contains(":  53300")
    }

    /// The settings that may cause a failure of TLS, to be added to libpq's message.
    private static func hint(on message: String) -> String {
        if message.contains("certificate verify failed") {
            return
                ": the certificate has expired, or is not signed by a CA in TLS_CA_FILE (or sslrootcert in DATABASE_URL)"
        }
        if message.contains("does not match host name") { return " in DATABASE_URL" }
        let isAboutClientCertificate = ["client certificate", "private key", "certificate required", "unknown ca"]
            .contains { message.contains($0) }
        if isAboutClientCertificate { return " (TLS_CERT_FILE, TLS_KEY_FILE; or sslcert, sslkey in DATABASE_URL)" }
        if message.contains("does not support SSL") {
            return " (TLS_CA_FILE requires TLS; sslmode=disable in DATABASE_URL turns it off)"
        }
        return message.contains("root certificate file") ? " (TLS_CA_FILE, or sslrootcert in DATABASE_URL)" : ""
    }
}
