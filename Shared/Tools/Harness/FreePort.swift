import CarameloLocking
import Foundation

/// Ports on loopback for what single tests start.
package enum FreePort {
    private static let taken = Locked<Set<Int>>([])

    /// Takes a port that nothing listens at. This process takes it only once, since its server may not listen yet.
    package static func take() throws -> Int {
        for _ in 0..<1_000 {
            // Below the ports of the shared servers, and of the kernel's for outgoing connections.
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
