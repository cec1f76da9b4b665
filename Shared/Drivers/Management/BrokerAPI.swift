import CarameloAMQP
import CarameloConnections
import CarameloContract
import CarameloHTTP

/// RabbitMQ's management API, read only, for what AMQP can't tell: arguments, bindings, policies, members, alarms.
///
/// Each call blocks its thread, for 20 s at most.
package final class BrokerAPI {
    package struct Failure: Error, CustomStringConvertible {
        /// For display. It never contains a password.
        package let description: String
        package var status: Int?
    }

    private let client: HTTPClient
    private let base: String

    /// Does not connect yet.
    /// - Parameters:
    ///   - url: scheme, host, port and, if the API is not at the root, a path. Its login takes precedence over the
    ///     broker's.
    ///   - broker: has the login.
    ///   - files: the certificates and key for TLS.
    package init(_ url: ServerURL, of broker: AMQPAddress, files: TLSFiles) throws(Failure) {
        let host = url.host.contains(":") ? "[\(url.host)]" : url.host
        let path = url.path.isEmpty || url.path.hasSuffix("/") ? url.path : url.path + "/"
        base = "\(url.scheme)://\(host):\(url.port ?? (url.scheme == "https" ? 15_671 : 15_672))/\(path)api/"
        do throws(HTTPClient.Failure) {
            client = try HTTPClient(
                seconds: 20, largestAnswer: 64 << 20, user: url.user ?? broker.user,
                password: url.user == nil ? broker.password : url.password ?? "", files: files)
        } catch {
            throw Failure(description: error.description)
        }
    }

    /// The address of a resource below `/api`, made of the parts of its path.
    package func address(_ path: [String]) -> String { base + path.map(\.percentEncoded).joined(separator: "/") }

    /// Reads a list of resources, or a single one; `nil` if there is no such path.
    package func read(_ path: String...) throws(Failure) -> [JSON.Object]? {
        guard let bytes = try read(address(path)) else { return nil }
        let value = JSON.value(String(decoding: bytes, as: UTF8.self))
        if let object = value?.object { return [object] }
        guard let list = value?.array else {
            throw Failure(description: "\(base) does not answer as RabbitMQ's management API does")
        }
        return list.compactMap(\.object)
    }

    private func read(_ address: String) throws(Failure) -> [UInt8]? {
        let status: Int
        let body: [UInt8]
        do throws(HTTPClient.Failure) {
            (status, body) = try client.ask(address)
        } catch {
            throw Failure(description: "can't reach \(base): \(error)")
        }
        switch status {
        case 200: return body
        case 404: return nil
        case 401:
            throw Failure(description: "\(base): refused login (the user needs the tag monitoring or administrator)")
        case 403: throw Failure(description: "\(base): the user may not read \(address.dropFirst(base.count))")
        case let status: throw Failure(description: "\(address): HTTP status \(status)", status: status)
        }
    }
}
