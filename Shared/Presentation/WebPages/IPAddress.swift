import Glibc

/// An IPv4 or IPv6 address in binary form. An IPv4-mapped IPv6 address counts as IPv4, because a dual-stack socket
/// reports its IPv4 clients in that form.
struct IPAddress: Sendable, CustomStringConvertible {
    /// 4 bytes for IPv4, and 16 bytes for IPv6.
    let bytes: [UInt8]

    init?(_ text: String) {
        var bytes = [UInt8](repeating: 0, count: 16)
        if inet_pton(AF_INET, text, &bytes) == 1 {
            self.bytes = Array(bytes.prefix(4))
        } else if inet_pton(AF_INET6, text, &bytes) == 1 {
            let isMapped = bytes.prefix(10).allSatisfy { $0 == 0 } && bytes[10] == 0xFF && bytes[11] == 0xFF
            self.bytes = isMapped ? Array(bytes.suffix(4)) : bytes
        } else {
            return nil
        }
    }

    /// Extracts the host from `name:80`, `192.0.2.1:80` or `[2001:db8::1]:80`. The port is optional, and a bare address
    /// is returned unchanged.
    static func host(in authority: String) -> String {
        if IPAddress(authority) != nil { return authority }
        return String(
            authority.hasPrefix("[") ? authority.dropFirst().prefix { $0 != "]" } : authority.prefix { $0 != ":" })
    }

    /// Whether a host, with or without a port, can only mean this machine.
    static func isLoopback(_ authority: String) -> Bool {
        let name = host(in: authority)
        guard let bytes = IPAddress(name)?.bytes else { return name.lowercased() == "localhost" }
        return bytes.count == 4 ? bytes[0] == 127 : bytes == [UInt8](repeating: 0, count: 15) + [1]
    }

    /// The part of the address that a client cannot choose. In IPv6, a machine can use any address in its /64 network.
    var clientPrefix: [UInt8] { Array(bytes.prefix(8)) }

    var description: String {
        var text = [CChar](repeating: 0, count: Int(INET6_ADDRSTRLEN))
        _ = inet_ntop(bytes.count == 4 ? AF_INET : AF_INET6, bytes, &text, socklen_t(INET6_ADDRSTRLEN))
        return String(decoding: text.prefix { $0 != 0 }.map { UInt8(truncatingIfNeeded: $0) }, as: UTF8.self)
    }
}
