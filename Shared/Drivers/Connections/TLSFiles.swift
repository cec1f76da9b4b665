import Glibc

/// The PEM files for TLS connections. All exist and are readable.
public struct TLSFiles: Sendable, Equatable {
    /// Why such a file can't be used.
    public struct Wrong: Error, Sendable, Equatable {
        /// The environment variable that names the file.
        public let variable: String
        /// What is wrong with it.
        public let problem: String
    }

    /// The authorities to trust: `TLS_CA_FILE`. Debian's libcurl trusts the system's as well.
    public let authorities: String?
    /// Our own certificate, for servers that demand one: `TLS_CERT_FILE`.
    public let certificate: String?
    /// Its private key, which may be in the same file: `TLS_KEY_FILE`.
    public let key: String?

    /// Trusts the system's authorities, and has no certificate.
    public init() {
        authorities = nil
        certificate = nil
        key = nil
    }

    /// The files that environment variables name.
    /// - Parameter value: the value of a variable, `nil` where it is not set.
    /// - Throws: ``Wrong`` for the first file that can't be read, or a missing one of the pair.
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

    /// The authorities' file, for libraries that have no default.
    public var trusted: String { authorities ?? "/etc/ssl/certs/ca-certificates.crt" }

    /// A hint for the error message when a server closes the connection right after the handshake.
    public var question: String {
        certificate == nil
            ? "is the server starting, or does it require a client certificate?"
            : "does the server trust TLS_CERT_FILE?"
    }
}
