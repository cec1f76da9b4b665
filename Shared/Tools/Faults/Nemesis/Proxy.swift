import CarameloHarness
import CarameloLocking
import Foundation
import Glibc

/// A TCP proxy between one service and one server, which can simulate network faults.
///
/// One thread serves all connections with poll(2). The class is `@unchecked Sendable` because only that thread uses
/// `network` and `connections`, and all other properties are constant or protected by a lock.
final class Proxy: @unchecked Sendable {
    /// The states of the network.
    enum Network: Sendable, Equatable, CustomStringConvertible {
        case fine
        /// Data is delayed by this many milliseconds, and at most 64 KiB are in transit.
        case slow(Int)
        /// Existing and new connections are reset.
        case cut
        /// New connections are reset. Existing connections work.
        case refusing
        /// New connections are accepted, but get no response. Existing connections work.
        case swallowing
        /// Data in these directions is held back, and new connections get no response.
        case blocked(Set<Direction>)
        /// Existing connections are closed on the server's side, but stay open on the service's side. New connections
        /// work.
        case halfOpen

        /// No data passes in either direction, and neither side gets an error.
        static let silent = Network.blocked([.toServer, .toService])

        var description: String {
            switch self {
            case .fine: "fine"
            case .slow(let milliseconds): "\(milliseconds) ms slower"
            case .cut: "cut"
            case .refusing: "new connections refused"
            case .swallowing: "new connections unanswered"
            case .blocked([.toServer]): "no traffic to the server"
            case .blocked([.toService]): "no traffic to the service"
            case .blocked: "no traffic in either direction"
            case .halfOpen: "half-open"
            }
        }
    }
    enum Direction: Int, Sendable { case toServer, toService }

    /// The port to which the service connects.
    let port: Int
    private let target: Int
    private let listener: Int32
    private let wakeUp: (read: Int32, write: Int32)
    /// The requested states that the thread has not applied yet. A nil element ends the thread.
    private let requestedStates = Locked<[Network?]>([])
    private var network = Network.fine
    private var connections: [ProxiedConnection] = []

    /// - Parameter target: the server's port on loopback.
    init(to target: Int) throws {
        self.target = target
        (listener, port) = try Socket.listen()
        var ends: [Int32] = [-1, -1]
        guard pipe(&ends) == 0 else { throw TestFailure("no pipe for a proxy") }
        for end in ends { Socket.prepare(end) }
        wakeUp = (ends[0], ends[1])
        let thread = Thread { self.run() }
        thread.name = "proxy"
        thread.start()
    }

    /// Changes the state. The thread applies it a moment later.
    func set(_ network: Network) { request(network) }

    /// Resets all connections and stops listening.
    func stop() { request(nil) }

    private func request(_ network: Network?) {
        requestedStates.withLock { requestedStates in
            requestedStates.append(network)
            // The write must happen inside the lock: the thread closes the pipe after it has seen nil, and a later
            // write would end the process with SIGPIPE.
            _ = write(wakeUp.write, [1], 1)
        }
    }

    private func run() {
        while applyRequestedStates() {
            let now = ContinuousClock.now
            var files = [wakeUp.read, listener].map { pollfd(fd: $0, events: Int16(POLLIN), revents: 0) }
            for connection in connections { files += connection.interests(network, now) }
            let due = connections.compactMap(\.due).min().map { max(0, ($0 - now) / .milliseconds(1)) + 1 }
            guard poll(&files, nfds_t(files.count), due.map { Int32($0) } ?? -1) >= 0 || errno == EINTR else { break }
            for index in connections.indices {
                let events = files[(2 + 2 * index)..<(4 + 2 * index)]
                if events.contains(where: { $0.revents != 0 }) { connections[index].pass(network) }
            }
            connections.removeAll(where: \.isClosed)
            if files[0].revents != 0 {
                var bytes: [UInt8] = [0, 0, 0, 0, 0, 0, 0, 0]
                _ = read(wakeUp.read, &bytes, bytes.count)
            }
            if files[1].revents != 0 { accept() }
        }
        for file in [listener, wakeUp.read] { close(file) }
    }

    /// Applies the requested states.
    /// - Returns: false if the thread must end.
    private func applyRequestedStates() -> Bool {
        let requestedStates = requestedStates.withLock { requestedStates in
            defer { requestedStates = [] }
            return requestedStates
        }
        for state in requestedStates {
            let isCut = state == nil || state == .cut
            for index in connections.indices {
                if isCut || connections[index].hasNoServer { connections[index].reset() }
                if state == .halfOpen { connections[index].closeServer() }
            }
            connections.removeAll(where: \.isClosed)
            guard let state else { return false }
            network = state
        }
        return true
    }

    private func accept() {
        let client = Glibc.accept(listener, nil, nil)
        guard client >= 0 else { return }
        Socket.prepare(client)
        Socket.noDelay(client)
        switch network {
        case .cut, .refusing: Socket.reset(client)
        case .swallowing, .blocked: connections.append(ProxiedConnection(client: client, server: -1))
        case .fine, .slow, .halfOpen:
            if let server = Socket.connect(to: target) {
                connections.append(ProxiedConnection(client: client, server: server))
            } else {
                Socket.reset(client)
            }
        }
    }
}
