import CarameloHarness
import Foundation
import Glibc

/// Helpers for non-blocking TCP sockets on the loopback interface.
enum Socket {
    private static func make() -> Int32 {
        socket(AF_INET, Int32(SOCK_STREAM.rawValue | SOCK_NONBLOCK.rawValue | SOCK_CLOEXEC.rawValue), 0)
    }

    private static func withAddress(_ port: Int, _ body: (UnsafePointer<sockaddr>, socklen_t) -> Int32) -> Int32 {
        var address = sockaddr_in()
        address.sin_family = sa_family_t(AF_INET)
        address.sin_addr.s_addr = UInt32(0x7f00_0001).bigEndian
        address.sin_port = UInt16(port).bigEndian
        return withUnsafePointer(to: &address) { pointer in
            pointer.withMemoryRebound(to: sockaddr.self, capacity: 1) {
                body($0, socklen_t(MemoryLayout<sockaddr_in>.size))
            }
        }
    }

    /// Makes a file descriptor non-blocking, and closes it in child processes.
    static func prepare(_ file: Int32) {
        _ = fcntl(file, F_SETFD, FD_CLOEXEC)
        _ = fcntl(file, F_SETFL, O_NONBLOCK)
    }

    /// Listens on a free port.
    static func listen() throws -> (socket: Int32, port: Int) {
        let listener = make()
        for _ in 0..<1_000 {
            // This range is above the servers' ports, and below the kernel's range for outgoing connections.
            let port = Int.random(in: 32_100..<32_700)
            if withAddress(port, { bind(listener, $0, $1) }) == 0, Glibc.listen(listener, 128) == 0 {
                return (listener, port)
            }
        }
        throw TestFailure("no free port for a proxy")
    }

    /// Opens a connection, which may still be in progress on return; nil if the connection fails at once.
    static func connect(to port: Int) -> Int32? {
        let socket = make()
        if withAddress(port, { Glibc.connect(socket, $0, $1) }) == 0 || errno == EINPROGRESS {
            noDelay(socket)
            return socket
        }
        close(socket)
        return nil
    }

    /// Disables Nagle's algorithm, so that small packets are sent at once.
    static func noDelay(_ socket: Int32) {
        var yes: Int32 = 1
        setsockopt(socket, Int32(IPPROTO_TCP), TCP_NODELAY, &yes, socklen_t(MemoryLayout<Int32>.size))
    }

    /// Closes a connection with a reset.
    static func reset(_ socket: Int32) {
        var now = linger(l_onoff: 1, l_linger: 0)
        setsockopt(socket, SOL_SOCKET, SO_LINGER, &now, socklen_t(MemoryLayout<linger>.size))
        close(socket)
    }
}
