import Foundation

/// A PgBouncer in front of the shared PostgreSQL, with few sessions for each database.
package struct Pooler: Sendable {
    package static let isInstalled = FileManager.default.isExecutableFile(atPath: program)
    package static let hint = "needs PgBouncer (Debian: pgbouncer)"
    private static let program = "/usr/sbin/pgbouncer"

    private let server: ExtraServer

    /// - Parameter mode: PgBouncer's `pool_mode`, which is `transaction` or `session`.
    package init(mode: String, sessions: Int = 2) async throws {
        server = try await ExtraServer { port, folder in
            let settings = """
                [databases]
                * = host=127.0.0.1 port=\(TestEnvironment.shared.postgresPort) user=postgres
                [pgbouncer]
                listen_addr = 127.0.0.1
                listen_port = \(port)
                unix_socket_dir =
                auth_type = any
                pool_mode = \(mode)
                default_pool_size = \(sessions)
                """
            try Data(settings.utf8).write(to: URL(filePath: folder + "/pgbouncer.ini"))
            // PgBouncer refuses to run as root.
            return [Self.program] + (getuid() == 0 ? ["-u", "nobody"] : []) + ["pgbouncer.ini"]
        }
    }

    package func databaseURL(_ name: String) -> String { "postgres://postgres@127.0.0.1:\(server.port)/\(name)" }
}
