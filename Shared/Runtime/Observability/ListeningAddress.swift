import Glibc
import NIOCore

/// Where the operations port listens.
enum ListeningAddress {
    /// What a kernel without IPv6, or a sandbox that forbids it, answers.
    private static let withoutIPv6 = [EAFNOSUPPORT, EPROTONOSUPPORT, EADDRNOTAVAIL]

    /// Binds a name or an address. An IPv6 address may stand in brackets.
    ///
    /// `::` means all addresses of both kinds: SwiftNIO clears `IPV6_V6ONLY` on its sockets, so `bindv6only` doesn't
    /// count. Without IPv6 it means all IPv4 addresses.
    static func bind<Listener>(
        _ host: String, port: Int, with bind: (SocketAddress) async throws -> Listener
    ) async throws -> Listener {
        let host = host.hasPrefix("[") && host.hasSuffix("]") ? String(host.dropFirst().dropLast()) : host
        let literal = try? SocketAddress(ipAddress: host, port: port)
        let address = try literal ?? SocketAddress.makeAddressResolvingHost(host, port: port)
        do {
            return try await bind(address)
        } catch let error as IOError where address.ipAddress == "::" && withoutIPv6.contains(error.errnoCode) {
            return try await bind(SocketAddress(ipAddress: "0.0.0.0", port: port))
        }
    }
}
