import CarameloCCrypto
import CarameloContract

/// A login session.
///
/// The cookie holds the whole session, signed with the admin token. So every replica accepts it, and so does every
/// service with the same token. Changing the token ends all sessions.
struct Session: Sendable {
    /// The cookie's name, which depends on the token. Browsers share cookies between all ports of a host, so services
    /// with different tokens need different names.
    static func cookie(_ signer: Signer) -> String { "caramelo-session-" + signer.signature("cookie").prefix(8) }
    /// The lifetime of a session, in seconds.
    private static let lifetime = 12 * 3_600

    /// The person's name, for the audit log.
    let name: String
    /// The CSRF token, which proves that a form was issued for this session.
    let formToken: String
    /// The cookie's value.
    let value: String

    init(of name: String, signer: Signer) {
        let nonce = Hex.text((0..<16).map { _ in UInt8.random(in: .min ... .max) })
        let end = Timestamp.now.advanced(bySeconds: Self.lifetime).milliseconds
        self.init(name: name, contents: "\(end).\(nonce).\(Hex.text(name.utf8))", signer: signer)
    }

    /// Parses a cookie; returns `nil` if its signature is wrong or it has expired.
    init?(cookie: String, signer: Signer) {
        guard let dot = cookie.lastIndex(of: ".") else { return nil }
        let parts = cookie[..<dot].split(separator: ".")
        guard parts.count == 3, let end = Int64(parts[0]), let name = Hex.bytes(parts[2].utf8) else { return nil }
        self.init(name: String(decoding: name, as: UTF8.self), contents: String(cookie[..<dot]), signer: signer)
        guard Signer.areEqual(value, cookie), Timestamp.now.milliseconds < end else { return nil }
    }

    private init(name: String, contents: String, signer: Signer) {
        self.name = name
        value = "\(contents).\(signer.signature("session", contents))"
        formToken = signer.signature("form", contents)
    }

    /// The value of the `Set-Cookie` header that sets the cookie, or deletes it if `value` is nil.
    /// - Parameter isSecure: whether the browser has connected over TLS.
    static func header(_ value: String?, signer: Signer, isSecure: Bool) -> String {
        "\(cookie(signer))=\(value ?? ""); Path=/; HttpOnly; SameSite=Lax; Max-Age=\(value == nil ? 0 : lifetime)"
            + (isSecure ? "; Secure" : "")
    }
}

/// Signs texts with HMAC-SHA-256.
struct Signer: Sendable {
    private let key: [UInt8]

    init(key: String) { self.key = Array(key.utf8) }

    /// The signature of a text, in hexadecimal. Each `purpose` gives a different signature.
    func signature(_ purpose: StaticString, _ text: String = "") -> String {
        let data = Array("\(purpose)\n\(text)".utf8)
        var signature = [UInt8](repeating: 0, count: 32)
        // This fails only if memory is exhausted.
        guard caramelo_hmac(key, key.count, data, data.count, &signature) == 1 else { fatalError("no HMAC") }
        return Hex.text(signature)
    }

    /// Compares two signatures in constant time, so that the timing does not reveal where they differ.
    static func areEqual(_ left: String, _ right: String) -> Bool {
        let left = Array(left.utf8)
        let right = Array(right.utf8)
        return left.count == right.count && CRYPTO_memcmp(left, right, left.count) == 0
    }
}
