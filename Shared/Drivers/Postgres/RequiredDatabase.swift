/// Restricts the statements of a task to one database on one run of a server. A connection reconnects unnoticed, and its
/// URL may lead elsewhere by then. A login skips the hosts that have another database.
package enum RequiredDatabase {
    /// The server's start time in microseconds, the database's oid, and any further text, separated by slashes. With
    /// `nil`, any database is used.
    @TaskLocal package static var id: String?

    /// The SQL expression for the part of ``id`` that a connection reads when it logs in.
    static let prefix = """
        (date_part('epoch', pg_postmaster_start_time()) * 1000000)::bigint
            || '/' || (SELECT oid FROM pg_database WHERE datname = current_database()) || '/'
        """

    static func isSatisfied(by prefix: String) -> Bool { id?.hasPrefix(prefix) ?? true }
}
