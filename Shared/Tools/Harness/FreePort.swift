import CarameloLocking
import Foundation

/// Allocates loopback ports for the servers and services that individual tests start.
///
/// The server that was given a port may not be listening yet, so no port is given out twice, not even by processes that
/// run at the same time. A process reserves a block of ports by keeping the block's first port bound until it exits.
package enum FreePort {
    private static let blockSize = 100
    private static let reserved = Locked(0..<0)

    /// Returns an unused port.
    package static func take() throws -> Int {
        try reserved.withLock { ports in
            while true {
                if ports.isEmpty { ports = try reserveBlock() }
                let port = ports.removeFirst()
                guard let socket = socket(boundTo: port) else { continue }
                close(socket)
                return port
            }
        }
    }

    private static func reserveBlock() throws -> Range<Int> {
        // This range lies below the ports of the shared servers and the kernel's ephemeral ports.
        for first in stride(from: 3_000, to: 20_000, by: blockSize).shuffled() where socket(boundTo: first) != nil {
            return first + 1..<first + blockSize
        }
        throw TestFailure("no free port")
    }

    /// Returns `nil` if the port is in use.
    private static func socket(boundTo port: Int) -> Int32? {
        let socket = Glibc.socket(AF_INET, Int32(SOCK_STREAM.rawValue | SOCK_CLOEXEC.rawValue), 0)
        var address = sockaddr_in()
        address.sin_family = sa_family_t(AF_INET)
        address.sin_addr.s_addr = UInt32(0x7f00_0001).bigEndian
        address.sin_port = UInt16(port).bigEndian
        let isBound = withUnsafePointer(to: &address) { pointer in
            pointer.withMemoryRebound(to: sockaddr.self, capacity: 1) { generic in
                bind(socket, generic, socklen_t(MemoryLayout<sockaddr_in>.size)) == 0
            }
        }
        if isBound { return socket }
        close(socket)
        return nil
    }
}
