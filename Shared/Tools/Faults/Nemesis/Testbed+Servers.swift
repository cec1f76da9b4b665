import CarameloHarness
import CarameloPostgres
import Foundation

extension Testbed {
    /// Injects a fault of a server, and repairs it at `faultEnd`.
    func injectServerFault(_ fault: Fault, _ server: String, until faultEnd: ContinuousClock.Instant) async throws {
        switch fault {
        case .rabbitmqStopped, .postgresRestarted, .redisRestarted, .standbyAbsent:
            try await privateServers.act("stop", server)
            try await pause(until: faultEnd)
            try await privateServers.act("start", server)
        case .rabbitmqKilled, .postgresKilled, .redisKilled:
            try await privateServers.act("kill", server)
            try await pause(until: faultEnd)
            try await privateServers.act("start", server)
        case .powerCut:
            try await privateServers.cutPower()
            try await pause(until: faultEnd)
            try await privateServers.start()
            // Starting the servers syncs all data. On a slow machine the next power cut is already due, and without
            // this pause it would find no unsynced data to lose.
            try? await supervisor.ready(within: .seconds(20))
            try await pause(until: .now + .seconds(4))
        case .postgresFrozen:
            try await privateServers.act("pause", server)
            try await pause(until: faultEnd)
            try await privateServers.act("resume", server)
        case .rabbitmqMemory, .rabbitmqDisk:
            try await setAlarm(fault, true)
            try await pause(until: faultEnd)
            try await setAlarm(fault, false)
        case .connectionsClosed: try await closeConnections()
        case .postgresFull: try await takeConnections(until: faultEnd)
        case .postgresLocked: try await lockBookings(until: faultEnd)
        case .redisWiped: try await run("/usr/bin/redis-cli", ["-p", privateServers.servers.redisPort, "FLUSHALL"])
        default: throw TestFailure("\(fault) is not a server's fault")
        }
    }

    /// Kills the primary and promotes the standby, as a cluster manager would. The services are not notified.
    /// - Parameters:
    ///   - delay: the time from the kill to the promotion.
    ///   - end: the end of the run, after which no new standby is needed.
    func failOver(after delay: Duration, until end: ContinuousClock.Instant) async throws {
        // After another fault the standby may be behind, and a manager would not promote it.
        try await privateServers.startStandby()
        try await privateServers.act("kill", "postgres")
        try await pause(until: .now + delay)
        try await privateServers.act("promote", "standby")
        if ContinuousClock.now < end { try await privateServers.startStandby() }
    }

    /// Raises or clears an alarm of the broker.
    func setAlarm(_ fault: Fault, _ isOn: Bool) async throws {
        try await privateServers.rabbitmqctl(
            fault == .rabbitmqMemory
                ? ["set_vm_memory_high_watermark", isOn ? "0" : "0.4"]
                : ["set_disk_free_limit", isOn ? "900000000000000" : "50000000"])
    }

    private func closeConnections() async throws {
        let connections = try await system.broker("GET", "vhosts/\(system.name)/connections?columns=name")
        for connection in connections as? [[String: Any]] ?? [] {
            let name = (connection["name"] as? String)?.addingPercentEncoding(withAllowedCharacters: .alphanumerics)
            // The connection may have ended meanwhile.
            if let name { _ = try? await system.broker("DELETE", "connections/\(name)") }
        }
    }

    private func lockBookings(until faultEnd: ContinuousClock.Instant) async throws {
        let database = PostgresConnection(url: databaseURL, applicationName: "nemesis")
        let seconds = max(0, (faultEnd - .now) / .seconds(1))
        _ = try await database.query(
            "DO $$ BEGIN LOCK TABLE bookings IN ACCESS EXCLUSIVE MODE; PERFORM pg_sleep(\(seconds)); END $$")
        await database.close()
    }

    /// Occupies all of PostgreSQL's connection slots, after terminating the services' connections.
    private func takeConnections(until faultEnd: ContinuousClock.Instant) async throws {
        let database = PostgresConnection(url: databaseURL, applicationName: "nemesis")
        // The port is queried because it changes with a failover.
        let port = try await database.query("SELECT inet_server_port()")[0].int(0)
        var taken = (0..<200).compactMap { _ in Socket.login(port) }
        _ = try await database.query(
            """
            SELECT pg_terminate_backend(pid) FROM pg_stat_activity
            WHERE datname = current_database() AND pid <> pg_backend_pid()
            """)
        taken += (0..<50).compactMap { _ in Socket.login(port) }
        try await pause(until: faultEnd)
        for socket in taken { close(socket) }
        await database.close()
    }
}

extension Socket {
    /// Opens a PostgreSQL session and sends nothing more.
    fileprivate static func login(_ port: Int) -> Int32? {
        guard let socket = connect(to: port) else { return nil }
        let parameters = Array("user\0postgres\0database\0postgres\0\0".utf8)
        let length = UInt32(8 + parameters.count).bigEndian
        var message = withUnsafeBytes(of: length) { Array($0) } + [0, 3, 0, 0]
        message += parameters
        send(socket, message, message.count, Int32(MSG_NOSIGNAL))
        return socket
    }
}
