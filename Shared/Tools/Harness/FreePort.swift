import CarameloLocking
import Foundation

/// Allocates loopback ports for the servers and services that individual tests start.
package enum FreePort {
    private static let taken = Locked<Set<Int>>([])

    /// Returns an unused port. A process never receives the same port twice, because the server that was given a port
    /// may not be listening yet.
    package static func take() throws -> Int {
        for _ in 0..<1_000 {
            // This range lies below the ports of the shared servers and the kernel's ephemeral ports.
            let port = Int.random(in: 3_000..<20_000)
            if isFree(port), taken.withLock({ $0.insert(port).inserted }) { return port }
        }
        throw TestFailure("no free port")
    }

    private static func isFree(_ port: Int) -> Bool {
        let socket = socket(AF_INET, Int32(SOCK_STREAM.rawValue), 0)
        defer { close(socket) }
        var address = sockaddr_in()
        address.sin_family = sa_family_t(AF_INET)
        address.sin_addr.s_addr = UInt32(0x7f00_0001).bigEndian
        address.sin_port = UInt16(port).bigEndian
        return withUnsafePointer(to: &address) { pointer in
            pointer.withMemoryRebound(to: sockaddr.self, capacity: 1) { generic in
                bind(socket, generic, socklen_t(MemoryLayout<sockaddr_in>.size)) == 0
            }
        }
    }
}
