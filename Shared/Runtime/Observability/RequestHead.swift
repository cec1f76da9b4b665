import CarameloContract
import NIOHTTP1

/// What HTTP says about a request's line and headers: RFC 9110 and RFC 9112.
extension HTTPRequestHead {
    /// Whether the client knows chunks and interim responses. Those of HTTP/1.0 don't.
    var isAtLeastHTTP11: Bool { version.major > 1 || (version.major == 1 && version.minor >= 1) }

    /// Whether the client waits for status 100 before it sends the body.
    var expectsContinue: Bool { expectations.contains("100-continue") }

    /// The target in two parts. Only a target in absolute form has an authority.
    var targetParts: (authority: String?, rest: String) {
        guard uri.utf8.first != UInt8(ascii: "/"), let scheme = uri.firstRange(of: "://") else { return (nil, uri) }
        let authority = uri[scheme.upperBound...].prefix { $0 != "/" && $0 != "?" }
        let rest = String(uri[authority.endIndex...])
        return (String(authority), rest.utf8.first == UInt8(ascii: "/") ? rest : "/" + rest)
    }

    /// The answer to a request that can't be understood as it is meant; `nil` for all others.
    ///
    /// A request without `Host` is served, for scripts that write their requests by hand.
    var refusal: Response? {
        if headers["host"].count > 1 {
            return Response(.badRequest, text: "the request has more than one Host header\n")
        }
        let codings = members(of: "transfer-encoding")
        if !codings.isEmpty, !isAtLeastHTTP11 {
            return Response(.badRequest, text: "HTTP/1.0 does not support Transfer-Encoding\n")
        }
        if codings.contains(where: { $0 != "chunked" }) {
            return Response(.notImplemented, text: "the only supported Transfer-Encoding is chunked\n")
        }
        if expectations.contains(where: { $0 != "100-continue" }) {
            return Response(.expectationFailed, text: "the only supported Expect value is 100-continue\n")
        }
        return nil
    }

    private var expectations: [String] { isAtLeastHTTP11 ? members(of: "expect") : [] }

    /// The members of a header that is a list, in lower case.
    private func members(of name: String) -> [String] {
        let members = headers[name].flatMap { $0.split(separator: ",") }
        return members.map { Text.trimmed(String($0)).lowercased() }.filter { !$0.isEmpty }
    }
}
