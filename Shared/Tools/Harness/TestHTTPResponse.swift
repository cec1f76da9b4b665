import CarameloConnections
import CarameloHTTP
import Foundation

/// The response to an HTTP request.
package struct TestHTTPResponse: Sendable {
    package let status: Int
    /// The headers, keyed by lower-case name. Only ``ServiceProcess/ask(_:form:headers:)`` sets them.
    package var headers: [String: String] = [:]
    package let body: String
}

extension TestHTTPResponse {
    /// Sends a request without starting a child process, because many tests poll repeatedly.
    /// - Parameter user: the user name, which is also used as the password.
    init(_ method: String, _ url: String, json: String? = nil, as user: String? = nil, within seconds: Int) async throws
    {
        self = try await withCheckedThrowingContinuation { continuation in
            Thread.detachNewThread {
                continuation.resume(
                    with: Result {
                        let (status, body) = try HTTPClient(
                            seconds: seconds, maxResponseSize: 100 << 20, user: user, password: user,
                            headers: ["Content-Type: application/json"], files: TLSFiles()
                        ).ask(url, posting: json, method: method)
                        return TestHTTPResponse(status: status, body: String(decoding: body, as: UTF8.self))
                    })
            }
        }
    }
}
