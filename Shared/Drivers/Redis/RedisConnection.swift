import CarameloConnections
import Metrics

/// A Lua script. The server caches its source, so later calls send only the script's hash.
package final class RedisScript: Sendable, Hashable {
    package let source: String

    package init(_ source: String) { self.source = source }

    /// Compares by identity. Comparing the sources would be slow, because they are long and a script is looked up each
    /// time it runs.
    package static func == (left: RedisScript, right: RedisScript) -> Bool { left === right }

    package func hash(into hasher: inout Hasher) { hasher.combine(ObjectIdentifier(self)) }
}

/// One connection to Redis, on its own thread.
///
/// The connection opens on first use. It reopens on the next use after it was lost, or after an error for which
/// ``RedisError/isUnavailable`` is true, because the address may lead to another server after a failover. The timeouts
/// are 5 s to connect and 10 s for a reply, and a timeout closes the connection. Commands are never retried, and
/// cancelling a task does not interrupt them.
package actor RedisConnection {
    /// The connection's thread, which its main caller may share.
    package nonisolated let thread: ConnectionThread
    private let address: RedisAddress
    private let commandSeconds: Int

    private var link: RedisLink?
    /// The server's hash of each script. A hash depends only on the source, so it stays valid after a reconnection.
    private var hashes: [RedisScript: String] = [:]
    /// The duration metric for each command.
    private var timers: [String: Timer] = [:]

    /// When to check next that the server is still the primary. Without this check, a connection that only reads would
    /// not notice a failover.
    private var nextRoleCheck = ContinuousClock.now

    private static let connectSeconds = 5
    private static let roleCheckInterval = Duration.seconds(5)

    /// Creates a connection, which opens on first use.
    package init(address: RedisAddress) {
        self.init(address: address, commandSeconds: 10)
    }

    init(address: RedisAddress, commandSeconds: Int) {
        thread = ConnectionThread(name: "redis")
        self.address = address
        self.commandSeconds = commandSeconds
    }

    deinit { thread.stop() }

    package nonisolated var unownedExecutor: UnownedSerialExecutor { unsafe thread.asUnownedSerialExecutor() }

    /// Runs one command, such as `command("SET", key, value)`.
    /// - Throws: the server's error reply, or the failure of a lost or silent connection.
    package func command(_ arguments: String...) throws(RedisError) -> RedisReply {
        try command(arguments)
    }

    /// Runs one command: its name and arguments.
    /// - Throws: the server's error reply, or the failure of a lost or silent connection.
    package func command(_ arguments: [String]) throws(RedisError) -> RedisReply {
        // Redis does not reply to an empty command.
        guard let name = arguments.first else { throw RedisError(reply: "ERR empty command") }
        do throws(RedisError) {
            let link = try usableLink()
            let timer = timer(of: name)
            let start = ContinuousClock.now
            // The duration of a failed command is recorded too.
            defer { timer.record(duration: ContinuousClock.now - start) }
            return try run(arguments, on: link)
        } catch {
            if error.isUnavailable { close() }
            throw error.at(address)
        }
    }

    private func run(_ command: [String], on link: RedisLink) throws(RedisError) -> RedisReply {
        let reply = try link.run(command)
        if case .error(let text) = reply { throw RedisError(reply: text) }
        return reply
    }

    /// Runs a script by its hash. The source is sent at the first use, and again if the server has lost the script.
    /// - Parameters:
    ///   - script: the script.
    ///   - arguments: `ARGV` of the script.
    /// - Throws: the error reply of the script or the server, or the failure of a lost or silent connection.
    package func evaluate(_ script: RedisScript, _ arguments: [String] = []) throws(RedisError) -> RedisReply {
        do throws(RedisError) {
            return try command(["EVALSHA", try hash(of: script), "0"] + arguments)
        } catch  where error.isUnknownScript {
            return try command(["EVAL", script.source, "0"] + arguments)
        }
    }

    /// Closes the connection; the next use opens it again.
    package func close() { link = nil }

    private func hash(of script: RedisScript) throws(RedisError) -> String {
        if let hash = hashes[script] { return hash }
        guard let hash = try command("SCRIPT", "LOAD", script.source).string else {
            throw RedisError(reply: "ERR SCRIPT LOAD answered without a hash")
        }
        hashes[script] = hash
        return hash
    }

    private func timer(of command: String) -> Timer {
        if let cached = timers[command] { return cached }
        let created = Timer(
            label: "db.client.operation.duration",
            dimensions: [("db.system.name", "redis"), ("db.operation.name", command)])
        timers[command] = created
        return created
    }

    private func usableLink() throws(RedisError) -> RedisLink {
        if let link, !link.isClosed, isStillPrimary(link) { return link }
        close()
        let link = try RedisLink(to: address, connectSeconds: Self.connectSeconds, commandSeconds: commandSeconds)
        if let password = address.password {
            _ = try run(["AUTH"] + [address.user, password].compactMap(\.self), on: link)
        }
        if address.database != 0 { _ = try run(["SELECT", String(address.database)], on: link) }
        try refuseReplica(link)
        self.link = link
        return link
    }

    private func isStillPrimary(_ link: RedisLink) -> Bool {
        if .now < nextRoleCheck { return true }
        do throws(RedisError) { try refuseReplica(link) } catch { return false }
        return true
    }

    /// Throws if the server is a replica. HELLO is used because it reports the role and needs no permission. A server
    /// that does not know HELLO, such as a proxy, counts as a primary.
    private func refuseReplica(_ link: RedisLink) throws(RedisError) {
        let hello = try link.run(["HELLO", "2"])
        // A server at its `maxclients` sends this error instead of the first reply, and closes the connection.
        if case .error(let text) = hello, text.hasPrefix(RedisError.clientLimit) { throw RedisError(reply: text) }
        nextRoleCheck = .now + Self.roleCheckInterval
        if hello.elements?.contains(.text("replica")) == true {
            throw RedisError(.connectionLost, "the server is a replica, but the primary is required")
        }
    }
}
