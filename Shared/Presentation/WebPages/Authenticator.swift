import CarameloLocking
import CarameloRuntime

/// The identity and permissions of the person or program that has sent a request.
package struct Visitor: Sendable {
    /// The name for the audit log; `nil` without a login.
    package var name: String?
    /// The CSRF token that the visitor's forms must carry; `nil` without a session.
    var formToken: String?
    /// Whether the visitor has presented the token, a session, or a trusted proxy's header.
    package var hasCredential = false
    /// Whether the visitor may read the pages without personal data.
    var mayReadOverviews: Bool { hasCredential || isLocalGuest }
    /// Whether the request comes from this machine, and no token is configured.
    var isLocalGuest = false
}

/// Authenticates requests by a trusted proxy's header, the admin token or a session cookie, and protects forms against
/// CSRF.
struct Authenticator: Sendable {
    /// The reason why a request is refused.
    enum Refusal: Error {
        case noToken
        case noSession
        case wrongToken
        /// Too many wrong tokens came from the address, which must wait this many seconds.
        case throttled(Int)
        /// The form comes from another site, or from an earlier session.
        case forged
    }

    private static let minTokenLength = 16
    private let signer: Signer?
    private let isLocal: Bool
    private let throttle = LoginThrottle()
    private let proxies: TrustedProxies

    /// - Throws: ``ConfigurationError`` if the token is too short or a proxy's address is invalid.
    init(_ settings: Settings) throws(ConfigurationError) {
        proxies = try TrustedProxies(settings)
        // Trim the token, because submitted tokens are trimmed too.
        let token = settings.text("HTTP_ADMIN_TOKEN", default: "").trimmed
        guard token.isEmpty || token.utf8.count >= Self.minTokenLength else {
            throw ConfigurationError("HTTP_ADMIN_TOKEN", "is shorter than \(Self.minTokenLength) characters")
        }
        signer = token.isEmpty ? nil : Signer(key: token)
        isLocal = IPAddress.isLoopback(settings.httpHost)
    }

    /// Whether a token is configured. Without a token, nobody can log in.
    var hasToken: Bool { signer != nil }

    /// The client's address, under which failed logins are counted.
    func address(of request: Request) -> String { proxies.client(of: request) }

    /// Identifies the sender of a request. A local address is no credential, because a plain reverse proxy and every
    /// user of this machine have one.
    func visitor(_ request: Request) throws(Refusal) -> Visitor {
        if let name = proxies.user(of: request) { return Visitor(name: name, hasCredential: true) }
        guard let signer else { return Visitor(isLocalGuest: isLocal && Self.isLocalRequest(request)) }
        if let header = request.header("authorization"), header.lowercased().hasPrefix("bearer ") {
            try check(String(header.dropFirst(7)).trimmed, signer, from: address(of: request))
            return Visitor(hasCredential: true)
        }
        guard let cookie = request.cookie(Session.cookie(signer)), let session = Session(cookie: cookie, signer: signer)
        else { return Visitor() }
        return Visitor(name: session.name, formToken: session.formToken, hasCredential: true)
    }

    /// Checks the token, and begins a session.
    func logIn(_ name: String, token: String, from address: String) throws(Refusal) -> Session {
        guard let signer else { throw .noToken }
        try check(token, signer, from: address)
        return Session(of: name, signer: signer)
    }

    /// The header that sets the session cookie, or deletes it if `session` is nil; empty if no token is configured.
    func cookie(_ session: Session?, isSecure: Bool) -> [(name: String, value: String)] {
        signer.map { [("Set-Cookie", Session.header(session?.value, signer: $0, isSecure: isSecure))] } ?? []
    }

    private func check(_ token: String, _ signer: Signer, from address: String) throws(Refusal) {
        let client = IPAddress(address)?.clientPrefix ?? []
        if let wait = throttle.wait(of: client) { throw .throttled(wait) }
        guard Signer.areEqual(Signer(key: token).signature("token"), signer.signature("token")) else {
            throttle.recordFailure(client)
            throw .wrongToken
        }
        throttle.recordSuccess(client)
    }

    /// Refuses a form that was not issued for this session (CSRF). A request without a session, such as a request with
    /// the admin token, needs no CSRF token.
    func check(_ form: Form, of visitor: Visitor, _ request: Request) throws(Refusal) {
        try checkOrigin(request)
        guard let expected = visitor.formToken else { return }
        guard Signer.areEqual(form["form"] ?? "", expected) else { throw .forged }
    }

    /// Refuses a cross-site form submission.
    func checkOrigin(_ request: Request) throws(Refusal) {
        // The browser sets this header, and a site cannot change it. It is absent over plain HTTP.
        if let site = request.header("sec-fetch-site") {
            guard site == "same-origin" || site == "none" else { throw .forged }
            return
        }
        guard let origin = request.header("origin") else { return }
        // Many proxies replace the host that the browser asked for.
        let hosts = [request.host, request.header("x-forwarded-host")].compactMap(\.self)
        let host = origin.split(separator: "/").last.map(String.init) ?? ""
        guard origin.contains("://"), hosts.contains(host) else { throw .forged }
    }

    /// Whether the request uses a local host name and has not been forwarded. Another web site can point its own name
    /// at this machine (DNS rebinding), and a proxy forwards requests from anywhere.
    static func isLocalRequest(_ request: Request) -> Bool {
        let isForwarded = request.headerNames.contains { $0 == "forwarded" || $0.hasPrefix("x-forwarded-") }
        guard !isForwarded, let host = request.host else { return false }
        return IPAddress.isLoopback(host)
    }
}

/// Delays further logins from an address after wrong tokens. From the third failure on, the delay doubles each time, up
/// to five minutes.
private final class LoginThrottle: Sendable {
    private struct Entry {
        var failures = 0
        var until = ContinuousClock.now
    }

    private static let freeAttempts = 3
    private static let maxDelaySeconds = 300
    private static let maxAddresses = 10_000
    private let entries = Locked<[[UInt8]: Entry]>([:])

    /// The number of seconds that an address must still wait; `nil` if it may try now.
    func wait(of address: [UInt8]) -> Int? {
        let rest = entries.withLock { $0[address].map { $0.until - .now } } ?? .zero
        return rest > .zero ? Int(rest.components.seconds) + 1 : nil
    }

    func recordFailure(_ address: [UInt8]) {
        entries.withLock { entries in
            let now = ContinuousClock.now
            if entries.count >= Self.maxAddresses { entries = entries.filter { $0.value.until > now } }
            if entries.count >= Self.maxAddresses { entries.removeAll() }
            var entry = entries[address] ?? Entry()
            if now - entry.until > .seconds(2 * Self.maxDelaySeconds) { entry.failures = 0 }
            entry.failures += 1
            let excess = entry.failures - Self.freeAttempts
            entry.until = now + .seconds(excess < 0 ? 0 : min(Self.maxDelaySeconds, 1 << min(excess, 20)))
            entries[address] = entry
        }
    }

    func recordSuccess(_ address: [UInt8]) { entries.withLock { $0[address] = nil } }
}
