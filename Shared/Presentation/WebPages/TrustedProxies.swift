import CarameloRuntime

/// The proxies that are trusted to name the sender of a request: the addresses and networks in `HTTP_TRUSTED_PROXIES`.
struct TrustedProxies: Sendable {
    private let networks: [(address: [UInt8], bits: Int)]
    /// The header in which a proxy passes the name of its authenticated user; nil if that is not configured.
    private let userHeader: String?

    init(_ settings: Settings) throws(ConfigurationError) {
        let variable = "HTTP_TRUSTED_PROXIES"
        let header = settings.text("HTTP_USER_HEADER", default: "").trimmed.lowercased()
        userHeader = header.isEmpty ? nil : header
        guard header.isEmpty || !settings.text(variable, default: "").isEmpty else {
            throw ConfigurationError("HTTP_USER_HEADER", "requires \(variable), which is not set")
        }
        networks = try settings.text(variable, default: "").split(separator: ",").map {
            text throws(ConfigurationError) in
            let parts = String(text).trimmed.split(separator: "/", maxSplits: 1, omittingEmptySubsequences: false)
            let address = IPAddress(String(parts[0]))?.bytes
            let all = 8 * (address?.count ?? 0)
            guard let address, let bits = parts.count == 1 ? all : Int(parts[1]), 0...all ~= bits else {
                throw ConfigurationError(variable, "'\(text)' is neither an address nor a network such as 10.0.0.0/8")
            }
            return (address, bits)
        }
    }

    /// The client's address. Behind a trusted proxy, this is the last address in `X-Forwarded-For` that does not belong
    /// to a trusted proxy. The earlier addresses may be forged.
    func client(of request: Request) -> String {
        var client = IPAddress(request.address)
        var hops = request.headers("x-forwarded-for").flatMap { $0.split(separator: ",") }
        while isTrusted(client), let hop = hops.popLast() {
            guard let address = IPAddress(IPAddress.host(in: String(hop).trimmed)) else { break }
            client = address
        }
        return client?.description ?? request.address
    }

    /// The user that a trusted proxy has authenticated; `nil` unless the connection comes from such a proxy.
    func user(of request: Request) -> String? {
        guard let userHeader, isTrusted(IPAddress(request.address)),
            let name = request.header(userHeader)?.trimmed, !name.isEmpty
        else { return nil }
        return String(name.prefix(100))
    }

    private func isTrusted(_ client: IPAddress?) -> Bool {
        guard let address = client?.bytes else { return false }
        return networks.contains { network in
            network.address.count == address.count
                && (0..<network.bits).allSatisfy { bit in
                    let mask: UInt8 = 0x80 >> (bit % 8)
                    return network.address[bit / 8] & mask == address[bit / 8] & mask
                }
        }
    }
}
