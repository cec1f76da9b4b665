import Foundation

/// An additional server on the loopback interface for a single test, such as another Redis, a pooler or a proxy.
package final class ExtraServer: Sendable {
    package let port: Int
    /// The server's working folder. If the test process is killed, this server is stopped together with the shared test
    /// servers.
    package let folder: String
    private let process: ChildProgram

    /// Starts the server and waits until it listens.
    /// - Parameter command: makes the program's name and arguments for a port and a folder.
    package init(_ command: (_ port: Int, _ folder: String) throws -> [String]) async throws {
        port = try FreePort.take()
        folder = TestEnvironment.folder + "/services/extra-\(port)"
        try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
        let file = folder + "/log"
        let command = try command(port, folder)
        let output = try openLog(file)
        process = try ChildProgram(command, in: folder, output: output, errors: output)
        let connect = "exec 3<>/dev/tcp/127.0.0.1/\(port)"
        try await eventually("\(command) listens; its log is \(file)") {
            guard process.isRunning else { throw TestFailure(try String(contentsOfFile: file, encoding: .utf8)) }
            return try await run("/bin/bash", ["-c", connect]).status == 0
        }
    }

    deinit { stop() }

    package func signal(_ number: Int32) { process.signal(number) }

    /// Stops the server, with SIGKILL after 3 s, and removes its data.
    package func stop() {
        process.signal(SIGTERM)
        let end = ContinuousClock.now + .seconds(3)
        while process.isRunning, .now < end { usleep(10_000) }
        process.signal(SIGKILL)
        try? FileManager.default.removeItem(atPath: folder)
    }
}

extension ExtraServer {
    private static let script = URL(filePath: #filePath).deletingLastPathComponent().appending(path: "extra-server")
        .path

    /// Starts a Redis.
    /// - Parameters:
    ///   - certificates: a folder with `ca.pem`, `server.pem` and `server.key`. With it, Redis accepts only TLS and
    ///     requires client certificates.
    ///   - options: more options for its command line.
    package static func redis(tls certificates: String? = nil, _ options: [String] = []) async throws -> ExtraServer {
        try await ExtraServer { port, _ in
            guard let certificates else { return [script, "redis", "\(port)"] + options }
            return [
                script, "redis", "0", "--tls-port", "\(port)", "--tls-ca-cert-file", certificates + "/ca.pem",
                "--tls-cert-file", certificates + "/server.pem", "--tls-key-file", certificates + "/server.key",
            ] + options
        }
    }

    /// Starts a standby of the PostgreSQL at a port. `SELECT pg_promote()` makes it the primary.
    package static func standby(of primary: String) async throws -> ExtraServer {
        try await ExtraServer { port, _ in [script, "standby", "\(port)", primary] }
    }
}

/// An address that can be moved to another server, as a managed database's host name moves in a failover.
package struct MovingAddress: Sendable {
    private let proxy: ExtraServer

    /// - Parameter bytesPerSecond: the bandwidth of each connection in each direction.
    package init(to port: Int, bytesPerSecond: Double = .infinity) async throws {
        let script = URL(filePath: #filePath).deletingLastPathComponent().appending(path: "moving_address.py").path
        proxy = try await ExtraServer { listening, folder in
            try Data("\(port)".utf8).write(to: URL(filePath: folder + "/target"))
            return ["python3", script, "\(listening)", folder + "/target", "\(bytesPerSecond)"]
        }
    }

    package var port: Int { proxy.port }

    /// Closes the address and its connections.
    package func close() { proxy.stop() }

    /// Freezes or resumes the proxy. While it is frozen, its connections stay open and pass no data.
    package func setSilent(_ isSilent: Bool) { proxy.signal(isSilent ? SIGSTOP : SIGCONT) }

    /// Moves the address. Open connections stay with the old server.
    package func move(to port: Int) throws {
        try Data("\(port)".utf8).write(to: URL(filePath: proxy.folder + "/target"), options: .atomic)
    }
}
