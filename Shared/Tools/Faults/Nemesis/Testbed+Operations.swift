import CarameloContract
import CarameloHarness
import CarameloPostgres
import CarameloVerifier

/// Performs routine operations. Each operation lasts until `meanwhile` returns.
extension Testbed {
    private static let refusingQueue = Session.queues + "-refusing"
    private static let dropPublication = "SET client_min_messages = error; DROP PUBLICATION IF EXISTS chaos"

    /// - Parameter mayRestart: whether the operation may restart PostgreSQL. It must be false if other faults stop and
    ///   start servers.
    func operate(_ step: Schedule.Step, mayRestart: Bool, meanwhile: () async throws -> Void) async throws {
        switch (step.fault, step.target) {
        case (.listenerRefuses, .exchange(let exchange)):
            try await bindRefusingQueue(to: exchange)
            try await meanwhile()
            try await deleteRefusingQueue()
        case (.postgresDumped, _): try await dump(meanwhile)
        case (.postgresPublished, _):
            // The publication stays until the end of the run, so every later restart happens with it.
            try await withDatabase {
                try await $0.execute(script: Self.dropPublication + "; CREATE PUBLICATION chaos FOR ALL TABLES")
            }
            if mayRestart { try await injectServerFault(.postgresRestarted, "postgres", until: .now) }
            try await meanwhile()
        case (.postgresScarce, _):
            try await limitConnections(to: await supervisor.replicas.count { $0.service == "booking-intake" })
            try await meanwhile()
            try await limitConnections(to: nil)
        default: throw TestFailure("\(step.fault) is not a routine operation on \(step.target)")
        }
    }

    /// Removes what the operations have left on the servers.
    func endOperations(_ faults: Set<Fault>) async throws {
        try await eventually("the queue that refuses events is deleted") {
            guard let queues = await backlog() else { return false }
            if queues[Self.refusingQueue] != nil { try await deleteRefusingQueue() }
            return true
        }
        if faults.contains(.postgresPublished) {
            try await withDatabase { try await $0.execute(script: Self.dropPublication) }
        }
        if faults.contains(.postgresScarce) { try await limitConnections(to: nil) }
    }

    /// Sets or removes the connection limit of booking-intake's login. A limit applies only to new connections, so the
    /// open connections are closed.
    private func limitConnections(to limit: Int?) async throws {
        try await withDatabase { database in
            try await database.execute(script: "ALTER ROLE \(Self.ordinaryLogin) CONNECTION LIMIT \(limit ?? -1)")
            if limit == nil { return }
            try await database.execute(
                script: "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = '\(Self.ordinaryLogin)'"
            )
        }
    }

    /// Binds a queue with a maximum length of zero to all events of an exchange, so that the broker nacks each event.
    private func bindRefusingQueue(to exchange: String) async throws {
        let arguments = #"{"x-queue-type": "classic", "x-max-length": 0, "x-overflow": "reject-publish"}"#
        try await system.broker(
            "PUT", "queues/\(system.name)/\(Self.refusingQueue)", #"{"durable": true, "arguments": \#(arguments)}"#)
        let events = RouteTable.all.filter { $0.kind == .event }.map(\.key)
        for key in exchange == Exchange.bookings ? events : ["#"] {
            try await system.broker(
                "POST", "bindings/\(system.name)/e/\(exchange)/q/\(Self.refusingQueue)", #"{"routing_key": "\#(key)"}"#)
        }
    }

    private func deleteRefusingQueue() async throws {
        try await system.broker("DELETE", "queues/\(system.name)/\(Self.refusingQueue)")
    }

    /// Runs pg_dump, and then keeps its snapshot and its locks as the dump of a large database would.
    private func dump(_ meanwhile: () async throws -> Void) async throws {
        try await withDatabase { database in
            let tables = try await database.query(
                "SELECT string_agg(quote_ident(tablename), ', ') FROM pg_tables WHERE schemaname = 'public'")
            try await database.execute(
                script: """
                    SET idle_in_transaction_session_timeout = 0;
                    BEGIN ISOLATION LEVEL REPEATABLE READ; LOCK TABLE \(try tables[0].string(0)) IN ACCESS SHARE MODE
                    """)
            let snapshot = try await database.query("SELECT pg_export_snapshot()")[0].string(0)
            // Without a timeout, pg_dump could queue behind an exclusive lock that waits for this transaction.
            let options = ["--snapshot", snapshot, "--lock-wait-timeout=10000", "--no-sync", "--file=/dev/null"]
            let done = try await run(
                TestEnvironment.serversScript,
                ["postgres", privateServers.folder, "pg_dump"] + options + [databaseURL],
                environment: ["PGTARGETSESSIONATTRS": "read-write"])
            guard done.status == 0 else { throw TestFailure(done.errors) }
            try await meanwhile()
        }
    }

    /// Runs `body` with a new connection. Closing that connection rolls back an open transaction.
    func withDatabase<Value>(_ body: (PostgresConnection) async throws -> Value) async throws -> Value {
        let database = PostgresConnection(url: databaseURL, applicationName: "nemesis", connectSeconds: 60)
        return try await attempt {
            try await body(database)
        } finally: {
            await database.close()
        }
    }
}
