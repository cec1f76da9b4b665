import Foundation

/// One connection through a proxy: the service's socket, the server's socket, and the data between them.
struct ProxiedConnection {
    private struct Flow {
        /// Data received from one side and not yet sent to the other.
        var bytes: ArraySlice<UInt8> = []
        /// When the data may be sent.
        var due = ContinuousClock.now
        var end = End.open
        /// Whether the receiving side has been told that no more data follows.
        var isEndPassedOn = false
    }
    private enum End { case open, closed, reset }

    /// The service's socket and the server's socket. Data read from a socket goes into the flow with the same index.
    private var sockets: [Int32]
    private var flows = [Flow(), Flow()]
    /// Whether both sides are closed.
    private(set) var isClosed = false

    private static let bufferSize = 65_536

    /// - Parameter server: the server's socket, or -1 to discard the service's data without a response.
    init(client: Int32, server: Int32) {
        sockets = [client, server]
    }

    var hasNoServer: Bool { sockets[1] < 0 }

    /// When delayed data may be sent next.
    var due: ContinuousClock.Instant? {
        let now = ContinuousClock.now
        return flows.filter { !$0.bytes.isEmpty && $0.due > now }.map(\.due).min()
    }

    /// The poll(2) entries for the service's socket and the server's socket.
    func interests(_ network: Proxy.Network, _ now: ContinuousClock.Instant) -> [pollfd] {
        var files = sockets.map { pollfd(fd: $0, events: 0, revents: 0) }
        if hasNoServer {
            files[0].events = Int16(POLLIN)
            return files
        }
        for (index, flow) in flows.enumerated() where !network.blocks(index) {
            if flow.bytes.isEmpty, flow.end == .open { files[index].events |= Int16(POLLIN) }
            if !flow.bytes.isEmpty, flow.due <= now { files[1 - index].events |= Int16(POLLOUT) }
        }
        // poll(2) reports closed sockets even if no event is requested.
        return files.map { $0.events == 0 ? pollfd(fd: -1, events: 0, revents: 0) : $0 }
    }

    /// Forwards data as far as the network and the sockets allow.
    mutating func pass(_ network: Proxy.Network) {
        if hasNoServer { return discardInput() }
        for index in flows.indices where !isClosed && !network.blocks(index) {
            receive(index, delay: network.delay)
            forward(index)
            if flows[index].bytes.isEmpty, flows[index].end != .open { forwardEnd(index) }
        }
        if !isClosed, flows.allSatisfy(\.isEndPassedOn) { closeBoth() }
    }

    private mutating func receive(_ index: Int, delay: Duration) {
        guard flows[index].bytes.isEmpty, flows[index].end == .open else { return }
        var count = 0
        let bytes = [UInt8](unsafeUninitializedCapacity: Self.bufferSize) { buffer, used in
            count = recv(sockets[index], buffer.baseAddress, buffer.count, 0)
            used = max(0, count)
        }
        if count > 0 {
            flows[index].bytes = bytes[...]
            flows[index].due = .now + delay
        } else if count == 0 {
            flows[index].end = .closed
        } else if errno != EAGAIN, errno != EINTR {
            flows[index].end = .reset
        }
    }

    private mutating func forward(_ index: Int) {
        guard !flows[index].bytes.isEmpty, flows[index].due <= .now else { return }
        let count = flows[index].bytes.withUnsafeBytes {
            send(sockets[1 - index], $0.baseAddress, $0.count, Int32(MSG_NOSIGNAL))
        }
        if count >= 0 {
            flows[index].bytes.removeFirst(count)
        } else if errno != EAGAIN, errno != EINTR {
            // The receiver has reset the connection, so the sender gets a reset too.
            flows[index].bytes = []
            flows[1 - index].bytes = []
            flows[1 - index].end = .reset
        }
    }

    private mutating func forwardEnd(_ index: Int) {
        if flows[index].end == .reset { return reset() }
        if flows[index].isEndPassedOn { return }
        flows[index].isEndPassedOn = true
        shutdown(sockets[1 - index], Int32(SHUT_WR))
    }

    private mutating func discardInput() {
        var bytes = [UInt8](repeating: 0, count: Self.bufferSize)
        let count = recv(sockets[0], &bytes, bytes.count, 0)
        let hasFailed = count < 0 && errno != EAGAIN && errno != EINTR
        if count == 0 || hasFailed { closeBoth() }
    }

    /// Closes only the server's side.
    mutating func closeServer() {
        guard !hasNoServer else { return }
        close(sockets[1])
        sockets[1] = -1
        flows = [Flow(), Flow()]
    }

    /// Resets both sides.
    mutating func reset() {
        for socket in sockets where socket >= 0 { Socket.reset(socket) }
        isClosed = true
    }

    private mutating func closeBoth() {
        for socket in sockets where socket >= 0 { close(socket) }
        isClosed = true
    }
}

extension Proxy.Network {
    /// Whether the direction of the flow with this index is blocked.
    func blocks(_ index: Int) -> Bool {
        guard case .blocked(let directions) = self, let direction = Proxy.Direction(rawValue: index) else {
            return false
        }
        return directions.contains(direction)
    }

    var delay: Duration {
        if case .slow(let milliseconds) = self { .milliseconds(milliseconds) } else { .zero }
    }
}
