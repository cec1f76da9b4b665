import CarameloConnections

/// The address of one RabbitMQ node, with the credentials and the virtual host to use.
///
/// Create an address with ``init(url:)``, or the addresses of a cluster with ``list(_:files:)``.
public struct AMQPAddress: Sendable, Equatable {
    /// The node's host name or IP address. An IPv6 address has no brackets.
    public var host: String
    /// The node's TCP port. If the URL has none, the port is 5672, or 5671 for `amqps`.
    public var port: Int
    /// The broker user to log in as, without percent-encoding. If the URL has no login, the user is `guest`.
    public var user: String
    /// The user's password, without percent-encoding. The library's error messages never include it.
    public var password: String
    /// The virtual host, without percent-encoding. If the URL has no path, the virtual host is `/`.
    public var vhost: String
    /// Whether to connect with TLS (`amqps`). The server's certificate and host name are then always verified.
    public var isTLS: Bool
    /// The certificate authorities and the client certificate for TLS. They are ignored unless ``isTLS`` is `true`.
    public var files = TLSFiles()

    /// The node as `host:port`. The text contains no credentials, so it is safe to log.
    public var authority: String { ServerURL.authority(host: host, port: port) }

    /// The error for an invalid AMQP URL. Its description never contains the password.
    public typealias Invalid = ServerURL.Invalid

    /// Parses a comma-separated list of AMQP URLs, one for each node of a cluster.
    /// - Parameters:
    ///   - text: the URLs. White space around each URL is ignored. A comma in a login must be written as `%2C`.
    ///   - files: the TLS files to set in every address.
    /// - Throws: ``Invalid`` if the list is empty, or if any URL is invalid.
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

    /// Parses `amqp[s]://[user[:password]@]host[:port][/vhost]`. The default virtual host is `/`, and the default user
    /// and password are `guest`.
    /// - Throws: ``Invalid`` if the URL has another form or has options, or if the user name or the virtual host is
    ///   longer than 255 bytes.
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

extension AMQPAddress: CustomStringConvertible, CustomReflectable {
    /// The address for people to read, without the password.
    public var description: String { "\(isTLS ? "amqps" : "amqp")://\(user)@\(authority)/\(vhost == "/" ? "" : vhost)" }

    /// The properties that `dump` and debuggers show, without the password.
    public var customMirror: Mirror {
        Mirror(
            self, children: ["host": host, "port": port, "user": user, "vhost": vhost, "isTLS": isTLS, "files": files])
    }
}
