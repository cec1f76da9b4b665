import Glibc
import NIOCore
import ServiceLifecycle
import Testing

@testable import CarameloRuntime

/// Starts an operations port with limits that are low enough for a test to reach.
func serve(
    on port: UInt16, host: String = "127.0.0.1", idleTimeout: Int64 = 1, pages: ServicePlan.Pages? = nil
) async throws -> Task<Void, any Error> {
    let settings = try Settings(environment: { ["HTTP_HOST": host, "HTTP_PORT": "\(port)"][$0] })
    let service = ServiceContext(
        "pricing", settings, PrometheusRegistry(), TracingSettings(settings, service: "pricing"))
    let (opening, opened) = AsyncStream<Void>.makeStream()
    let limits = HTTPServer.Limits(maxRequests: 2, idleTimeout: .seconds(idleTimeout))
    let server = Task {
        defer { opened.finish() }
        try await OperationsPort.server(service, pages: pages, limits: limits, opened: opened).run()
    }
    for await _ in opening {}
    return server
}

/// A TCP client on the loopback interface. It closes its connection when it is released.
final class Connection {
    private let descriptor: Int32
    /// Whether the other end has reset the connection.
    private(set) var wasReset = false

    init(to port: UInt16, host: String = "127.0.0.1") throws {
        let address = try SocketAddress(ipAddress: host, port: Int(port))
        let descriptor = socket(address.protocol.rawValue, Int32(SOCK_STREAM.rawValue), 0)
        self.descriptor = descriptor
        let result = address.withSockAddr { connect(descriptor, $0, socklen_t($1)) }
        try #require(result == 0)
    }

    deinit { close(descriptor) }

    /// - Returns: whether the connection is open.
    @discardableResult
    func send(_ request: String) -> Bool {
        Array(request.utf8).withUnsafeBytes {
            Glibc.send(descriptor, $0.baseAddress, $0.count, Int32(MSG_NOSIGNAL)) >= 0
        }
    }

    /// Sends a request, and reads until the server closes the connection. It polls instead of blocking, because the
    /// server needs the threads.
    /// - Parameter end: stops reading as soon as the response ends with this text.
    func ask(_ request: String, until end: String? = nil) async throws -> String {
        send(request)
        var response: [UInt8] = []
        var piece = [UInt8](repeating: 0, count: 4_096)
        while end.map({ String(decoding: response, as: UTF8.self).hasSuffix($0) }) != true {
            let count = recv(descriptor, &piece, piece.count, Int32(MSG_DONTWAIT))
            if count > 0 {
                response += piece.prefix(count)
            } else if count < 0, errno == EAGAIN {
                try await Task.sleep(for: .milliseconds(10))
            } else {
                wasReset = count < 0 && errno == ECONNRESET
                break
            }
        }
        return String(decoding: response, as: UTF8.self)
    }
}
