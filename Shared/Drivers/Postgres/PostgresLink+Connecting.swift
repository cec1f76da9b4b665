import CarameloCLibPQ
import CarameloConnections
import Glibc

extension PostgresLink {
    /// TCP keepalive settings, with which the kernel closes a connection after 10 s without a response from the
    /// server's machine. They apply both to idle connections and during a statement. A server that is merely slow still
    /// acknowledges the probes.
    private static let keepalives = [
        ("keepalives_idle", "4"), ("keepalives_interval", "2"), ("keepalives_count", "3"),
        ("tcp_user_timeout", "10000"),
    ]

    /// Connects and logs in. The timeout applies to each host and address of the URL, and excludes DNS lookups. Unless
    /// the URL says otherwise, the server must be writable: the primary, not a standby.
    /// - Parameter accept: is called after a login. If it throws, the next host is tried.
    static func connect(
        url: String, applicationName: String, files: TLSFiles, timeoutSeconds: Int,
        accept: (PostgresLink) throws(PostgresError) -> Void
    ) throws(PostgresError) -> PostgresLink {
        let url = try read(url)
        // libpq's default verifies no certificate, and falls back to plain text if the server has no TLS. If a CA file
        // is configured, require full verification instead.
        let isVerified = unsafe getenv("PGSSLMODE") == nil && (files.authorities != nil || url.namesAuthorities)
        var settings = keepalives + [("application_name", applicationName), ("target_session_attrs", "read-write")]
        for (name, value) in [
            ("sslrootcert", files.authorities), ("sslcert", files.certificate), ("sslkey", files.key),
            ("sslmode", isVerified ? "verify-full" : nil),
        ] {
            if let value { settings.append((name, value)) }
        }
        // libpq uses the last value of each setting, so the URL (`dbname`) can override the settings before it.
        settings += [("dbname", url.text), ("client_encoding", "UTF8"), ("connect_timeout", String(timeoutSeconds))]
        let mustBeWritable = (url.options["target_session_attrs"] ?? "read-write") == "read-write"
        return try PostgresHosts(url).first { host throws(PostgresError) in
            let limit = Duration.seconds(timeoutSeconds)
            let link = try mustBeWritable ? openWritable(settings + host, within: limit) : open(settings + host)
            if !mustBeWritable { _ = try link.isWritable(within: limit) }
            try accept(link)
            return link
        }
    }

    private static func read(_ url: String) throws(PostgresError) -> PostgresURL {
        do { return try PostgresURL(url) } catch { throw PostgresError(.connectionLost, error.description) }
    }

    /// Opens a connection, and verifies with a query that the server is writable.
    ///
    /// libpq trusts the role that is reported at login. PgBouncer, however, reports the role that the server had at
    /// PgBouncer's first connection, and the server may have been promoted or demoted since.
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

    /// Asks the server whether it is writable. As the connection's first statement, this also detects an exhausted
    /// pooler, which accepts every login but delays the first statement until a session is free.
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
        // The message has a line for each address that was tried. Indented lines are only libpq's hints.
        let lines = unsafe String(cString: PQerrorMessage(opened)).split(separator: "\n")
        let message = lines.filter { !$0.hasPrefix("\t") }.joined(separator: "; ")
        // PgBouncer's message names the limit's setting, such as `(max_client_conn)`.
        let isPoolerFull = message.contains("(max_")
        let isServerFull = unsafe !isPoolerFull && repeatIfRefused(opened, message).contains(":  53300")
        guard unsafe PQstatus(opened) == CONNECTION_OK, unsafe PQsetnonblocking(opened, 1) == 0 else {
            unsafe PQfinish(opened)
            if isServerFull { throw PostgresError(.connectionLimit, message + " (SQLSTATE 53300)") }
            throw PostgresError(isPoolerFull ? .connectionLimit : .connectionLost, message + hint(on: message))
        }
        unsafe PQsetNoticeProcessor(opened, { _, _ in }, nil)
        return unsafe PostgresLink(opened)
    }

    /// Repeats a login that the server has refused, to learn the reason.
    ///
    /// PostgreSQL's messages may be translated, so only the SQLSTATE is reliable, and libpq shows the SQLSTATE only if
    /// the verbosity was set before the login. The second login may succeed, for example because another client has
    /// disconnected. The connection is then ready for use.
    /// - Returns: the error message of the second login, which has the SQLSTATE in place of the server's text.
    private static func repeatIfRefused(_ connection: OpaquePointer, _ message: String) -> String {
        // Two spaces follow the severity of a server's message.
        let isRefused = unsafe PQstatus(connection) != CONNECTION_OK && message.contains(":  ")
        guard isRefused, unsafe PQconnectionNeedsPassword(connection) == 0 else { return "" }
        let verbosity = unsafe PQsetErrorVerbosity(connection, PQERRORS_SQLSTATE)
        defer { unsafe PQsetErrorVerbosity(connection, verbosity) }
        unsafe PQreset(connection)
        return unsafe String(cString: PQerrorMessage(connection))
    }

    /// A suffix for libpq's message that names the settings to check after a TLS failure; empty for other failures.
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
