import CarameloConnections

/// The address of a mail server, with the login and the encryption.
package struct SMTPServer: Sendable, Equatable, CustomStringConvertible {
    /// How the connection is encrypted.
    package enum Encryption: String, Sendable, Equatable, CaseIterable {
        /// TLS from the first byte, selected by `smtps://`.
        case implicit
        /// STARTTLS with a verified certificate. If that fails, neither the login nor a mail is sent.
        case required
        /// STARTTLS if the server offers it. The certificate is not verified.
        case opportunistic
        /// No encryption.
        case never
    }

    /// The error for an invalid URL. Its description contains no secrets.
    package typealias Invalid = ServerURL.Invalid

    /// A name, an IPv4 address or an IPv6 address (without brackets).
    package let host: String
    /// 1 to 65535.
    package let port: Int
    package let encryption: Encryption
    /// The path of a PEM file with the certificate authorities to trust; `nil` for the system's authorities.
    package let authorities: String?
    /// The client's name in EHLO: a host name, or an IP address in brackets; `nil` for this machine's name.
    package let clientName: String?
    let user: String?
    let password: String?
    /// A file with the user's OAuth access token, for a login by XOAUTH2.
    let tokenFile: String?

    /// The host and port, without the login.
    package var description: String { ServerURL.authority(host: host, port: port) }

    /// The URL for libcurl, without the login. libcurl sends the URL's path as the client's name in EHLO.
    var url: String {
        "\(encryption == .implicit ? "smtps" : "smtp")://\(description)"
            + (clientName.map { "/\($0.replacing("[", with: "%5B").replacing("]", with: "%5D"))" } ?? "")
    }

    /// Parses `smtp[s]://[user:password@]host[:port][?starttls=required|opportunistic|never]`.
    ///
    /// The default port is 25, or 465 for `smtps://`. Reserved characters in the user and password must be
    /// percent-encoded. With a token file, the URL must have a user and no password.
    ///
    /// With a login, STARTTLS defaults to `required`, and `opportunistic` is refused. Without a login, STARTTLS
    /// defaults to `opportunistic`.
    /// - Parameters:
    ///   - url: the URL.
    ///   - authorities: the path of the CA file; `nil` for the system's authorities.
    ///   - clientName: the name to send in EHLO; `nil` for this machine's name.
    ///   - tokenFile: the path of a file with an OAuth access token, which replaces the password.
    /// - Throws: ``Invalid`` for any other URL.
    package init(
        url text: String, authorities: String? = nil, clientName: String? = nil, tokenFile: String? = nil
    ) throws(Invalid) {
        let url = try ServerURL(text, schemes: ["smtp", "smtps"])
        let isImplicit = url.scheme == "smtps"
        guard url.path.isEmpty else { throw Invalid("only ?starttls=… may follow the host and port") }
        host = url.host
        port = url.port ?? (isImplicit ? 465 : 25)
        user = url.user
        password = url.password
        try Self.checkLogin(url, hasToken: tokenFile != nil)
        let option = try url.options.map(Self.option)
        guard !isImplicit || option == nil else {
            throw Invalid("smtps:// is encrypted from the start: omit ?starttls=, or use smtp://")
        }
        guard user == nil || option != .opportunistic else {
            throw Invalid(
                "with starttls=opportunistic the password may be sent unencrypted: omit the option to require STARTTLS, "
                    + "or set starttls=never to allow plain text")
        }
        let defaultEncryption: Encryption = user == nil ? .opportunistic : .required
        encryption = isImplicit ? .implicit : option ?? defaultEncryption
        self.authorities = authorities
        self.clientName = clientName
        self.tokenFile = tokenFile
    }

    private static func checkLogin(_ url: ServerURL, hasToken: Bool) throws(Invalid) {
        let hasUser = url.user?.isEmpty == false
        if hasToken {
            if hasUser, url.password == nil { return }
            throw Invalid(
                "with a token file, the URL must have a user and no password: smtp://me%40example.com@host:587")
        }
        let hasUserAndPassword = hasUser && url.password?.isEmpty == false
        guard url.user == nil || hasUserAndPassword else {
            throw Invalid("before the @ there must be user:password (an @ in the user is written as %40)")
        }
    }

    /// Whether a text can be a client's name in EHLO (RFC 5321, section 4.1.2): a host, or an address in brackets.
    package static func isClientName(_ text: String) -> Bool {
        let isAddress = text.hasPrefix("[") && text.hasSuffix("]")
        let name = isAddress ? text.dropFirst().dropLast() : text[...]
        let punctuation = isAddress ? ".:" : ".-"
        return !name.isEmpty && name.utf8.count <= 253
            && name.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || punctuation.contains($0)) }
    }

    /// Parses `?starttls=…`.
    private static func option(_ text: Substring) throws(Invalid) -> Encryption {
        let prefix = "?starttls="
        guard text.hasPrefix(prefix), let value = Encryption(rawValue: String(text.dropFirst(prefix.count))),
            value != .implicit
        else {
            throw Invalid(
                "after the ? there must be starttls=required, starttls=opportunistic or starttls=never "
                    + "(in a password, ? and # are written as %3F and %23)")
        }
        return value
    }
}
