import Glibc

/// The paths of the PEM files for TLS connections: the trusted certificate authorities, and an optional client
/// certificate with its key.
///
/// Initialization verifies that each file is readable. The contents are not checked until a connection is opened.
public struct TLSFiles: Sendable, Equatable {
    /// The error for a TLS file that cannot be read, or for a certificate or key that is set without the other.
    public struct Wrong: Error, Sendable, Equatable {
        /// The name of the variable to correct, such as `TLS_CA_FILE`.
        public let variable: String
        /// A description of the problem for error messages. It never contains a file's contents.
        public let problem: String
    }

    /// The path of the certificate authorities to trust (`TLS_CA_FILE`); `nil` for the system's authorities.
    /// Connections through Debian's libcurl trust the system's authorities in either case.
    public let authorities: String?
    /// The path of the client certificate (`TLS_CERT_FILE`), for servers that require mutual TLS; `nil` for none.
    public let certificate: String?
    /// The path of the client certificate's private key (`TLS_KEY_FILE`). It may be the same file as ``certificate``.
    public let key: String?

    /// Creates a configuration that trusts the system's certificate authorities and has no client certificate.
    public init() {
        authorities = nil
        certificate = nil
        key = nil
    }

    /// Reads the paths from the variables `TLS_CA_FILE`, `TLS_CERT_FILE` and `TLS_KEY_FILE`.
    /// - Parameter value: looks up a variable, usually in the environment. An empty value or `nil` means that the
    ///   variable is not set.
    /// - Throws: ``Wrong`` if a file cannot be read, or if only one of the certificate and the key is set.
    public init(_ value: (String) -> String?) throws(Wrong) {
        func file(_ variable: String) throws(Wrong) -> String? {
            guard let path = value(variable), !path.isEmpty else { return nil }
            guard access(path, R_OK) == 0 else {
                throw Wrong(variable: variable, problem: "'\(path)' can't be read")
            }
            return path
        }
        authorities = try file("TLS_CA_FILE")
        certificate = try file("TLS_CERT_FILE")
        key = try file("TLS_KEY_FILE")
        guard (certificate == nil) == (key == nil) else {
            let missing = key == nil ? "TLS_KEY_FILE" : "TLS_CERT_FILE"
            throw Wrong(variable: missing, problem: "TLS_CERT_FILE and TLS_KEY_FILE must be set together")
        }
    }

    /// The path in ``authorities``, or else the path of Debian's CA bundle. Use it for libraries that have no default.
    public var trusted: String { authorities ?? "/etc/ssl/certs/ca-certificates.crt" }

    /// A hint for the error message when a server closes the connection right after the handshake.
    public var question: String {
        certificate == nil
            ? "is the server starting, or does it require a client certificate?"
            : "does the server trust TLS_CERT_FILE?"
    }
}
