import CarameloConnections

/// One RabbitMQ node and its login, from an AMQP URL.
public struct AMQPAddress: Sendable, Equatable {
    /// Host name or address.
    public var host: String
    /// TCP port.
    public var port: Int
    /// User name.
    public var user: String
    /// Password; never part of a message for people.
    public var password: String
    /// Virtual host, decoded.
    public var vhost: String
    /// Whether the connection is TLS (`amqps`).
    public var isTLS: Bool
    /// What a TLS connection is made with.
    public var files = TLSFiles()

    /// Host and port, for people.
    public var authority: String { ServerURL.authority(host: host, port: port) }

    /// Why an AMQP URL can't be used.
    public typealias Invalid = ServerURL.Invalid

    /// The nodes of one cluster, from URLs separated by commas.
    /// - Parameters:
    ///   - text: the URLs.
    ///   - files: the files for TLS connections.
    /// - Throws: ``Invalid`` if there is no URL, or one is not an AMQP URL.
    public static func list(_ text: String, files: TLSFiles = TLSFiles()) throws(Invalid) -> [AMQPAddress] {
        let urls = text.split(separator: ",", omittingEmptySubsequences: false).map { part in
            String(part.drop(while: \.isWhitespace).reversed().drop(while: \.isWhitespace).reversed())
        }
        guard urls.dropFirst().allSatisfy({ $0.lowercased().hasPrefix("amqp") }) else {
            throw Invalid(
                "a comma must be followed by the next node's amqp:// URL (a , in user or password is written as %2C)")
        }
        return try urls.map { url throws(Invalid) in
            var address = try AMQPAddress(url: url)
            address.files = files
            return address
        }
    }

    /// A node from `amqp[s]://[user[:password]@]host[:port][/vhost]`. The default vhost is `/`, and the default login
    /// is `guest`.
    /// - Throws: ``Invalid`` if the text has another form.
    public init(url text: String) throws(Invalid) {
        let url = try ServerURL(text, schemes: ["amqp", "amqps"])
        guard url.options == nil else {
            throw Invalid("options after ? or # are not supported (write them as %3F and %23 in a password)")
        }
        isTLS = url.scheme == "amqps"
        host = url.host
        port = url.port ?? (isTLS ? 5671 : 5672)
        user = url.user ?? "guest"
        password = url.user == nil ? "guest" : url.password ?? ""
        vhost = url.path.isEmpty ? "/" : try ServerURL.decoded(url.path)
        for (name, value) in [("user name", user), ("vhost", vhost)] where value.utf8.count > 255 {
            throw Invalid("its \(name) is longer than 255 bytes")
        }
    }
}
