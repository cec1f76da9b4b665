import CarameloConnections
import CarameloHTTP
import Foundation

/// The answer to an HTTP request.
package struct HTTPAnswer: Sendable {
    package let status: Int
    /// By their names in lower case; only after ``ServiceProcess/ask(_:form:headers:)``.
    package var headers: [String: String] = [:]
    package let body: String
}

extension HTTPAnswer {
    /// Asks without starting a program, because many tests ask again and again.
    /// - Parameter user: also the password.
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
                        return HTTPAnswer(status: status, body: String(decoding: body, as: UTF8.self))
                    })
            }
        }
    }
}
