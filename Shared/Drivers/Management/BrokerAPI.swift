import CarameloConnections
import CarameloContract
import CarameloHTTP

/// A client for RabbitMQ's management API. Each call blocks its thread.
package final class BrokerAPI {
    package struct Failure: Error, CustomStringConvertible {
        /// The reason, for logs and users. It never contains a password.
        package let description: String
        /// The HTTP status of a refused request; `nil` for other failures, and for a refused login.
        package var status: Int?
    }

    private let client: HTTPClient
    private let base: String
    private let tag: String

    /// Creates a client, which connects on first use.
    /// - Parameters:
    ///   - url: scheme, host, port and, if the API is not at the root, a path. Its login takes precedence over `login`.
    ///   - tag: the user tag that the caller needs, for error messages.
    ///   - seconds: the timeout of a call.
    ///   - files: the certificates and key for TLS.
    package init(
        _ url: ServerURL, login: (user: String, password: String)? = nil, tag: String, seconds: Int = 20,
        files: TLSFiles
    ) throws(Failure) {
        self.tag = tag
        let host = url.host.contains(":") ? "[\(url.host)]" : url.host
        let path = url.path.isEmpty || url.path.hasSuffix("/") ? url.path : url.path + "/"
        base = "\(url.scheme)://\(host):\(url.port ?? (url.scheme == "https" ? 15_671 : 15_672))/\(path)api/"
        do throws(HTTPClient.Failure) {
            client = try HTTPClient(
                seconds: seconds, maxResponseSize: 64 << 20, user: url.user ?? login?.user,
                password: url.user == nil ? login?.password : url.password ?? "",
                headers: ["Content-Type: application/json"], files: files)
        } catch {
            throw Failure(description: error.description)
        }
    }

    /// The URL of a resource below `/api`, built from unescaped path segments.
    package func address(_ path: [String]) -> String { base + path.map(\.percentEncoded).joined(separator: "/") }

    /// Fetches a list of resources or a single resource; `nil` if the broker responds with 404.
    package func read(_ path: String...) throws(Failure) -> [JSON.Object]? {
        do throws(Failure) {
            return try objects(in: send("GET", path))
        } catch {
            guard error.status == 404 else { throw error }
            return nil
        }
    }

    /// Parses a response that is a list of objects, or a single object.
    package func objects(in bytes: [UInt8]) throws(Failure) -> [JSON.Object] {
        let value = JSON.value(String(decoding: bytes, as: UTF8.self))
        if let object = value?.object { return [object] }
        guard let list = value?.array else {
            throw Failure(description: "\(base) does not answer as RabbitMQ's management API does")
        }
        return list.compactMap(\.object)
    }

    /// Sends a request and returns the response's body.
    /// - Throws: ``Failure`` with the broker's reason, unless the status indicates success.
    @discardableResult
    package func send(_ method: String, _ path: [String], json: String? = nil) throws(Failure) -> [UInt8] {
        let status: Int
        let body: [UInt8]
        do throws(HTTPClient.Failure) {
            (status, body) = try client.ask(address(path), posting: json, method: method)
        } catch {
            throw Failure(description: "can't reach \(base): \(error)")
        }
        if 200..<300 ~= status { return body }
        let reason = (try? objects(in: body))?.first?["reason"]?.string.map { ": \($0.prefix(300))" } ?? ""
        if status == 401, method == "GET" {
            throw Failure(description: "\(base): refused login (the user needs the tag \(tag))\(reason)")
        }
        throw Failure(description: "\(method) \(address(path)): HTTP status \(status)\(reason)", status: status)
    }
}
