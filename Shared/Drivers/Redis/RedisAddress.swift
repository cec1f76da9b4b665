import CarameloConnections

/// The address of a Redis server, with the login.
package struct RedisAddress: Sendable, Equatable, CustomStringConvertible {
    /// The error for an invalid URL. Its description contains no secrets.
    package typealias Invalid = ServerURL.Invalid

    /// A name, an IPv4 address or an IPv6 address (without brackets).
    package let host: String
    /// 1 to 65535.
    package let port: Int
    /// The number of the database, from 0.
    package let database: Int
    package let isTLS: Bool
    let user: String?
    let password: String?
    let files: TLSFiles

    /// The host and port, for error messages.
    var authority: String { ServerURL.authority(host: host, port: port) }
    /// The host, port and database, without the login.
    package var description: String { "\(authority)/\(database)" }

    /// Parses `redis[s]://[[user]:password@]host[:port][/database]`. The scheme `rediss` selects TLS. The default port
    /// is 6379, and the default database is 0. Reserved characters in the user and password must be percent-encoded.
    /// - Parameter files: the files for TLS connections.
    /// - Throws: ``Invalid`` for any other URL.
    package init(url text: String, files: TLSFiles = TLSFiles()) throws(Invalid) {
        let url = try ServerURL(text, schemes: ["redis", "rediss"])
        guard url.options == nil else {
            throw Invalid("options after ? or # are not supported (write them as %3F and %23 in a password)")
        }
        host = url.host
        port = url.port ?? 6379
        isTLS = url.scheme == "rediss"
        self.files = files
        user = url.user?.isEmpty == true ? nil : url.user
        password = url.password
        guard url.user == nil || password?.isEmpty == false else {
            throw Invalid("before the @ there must be user:password or :password")
        }
        guard url.path.utf8.allSatisfy({ (48...57).contains($0) }), let number = Int("0" + url.path) else {
            throw Invalid("the database after the / must be a non-negative integer")
        }
        database = number
    }
}
