import CarameloConnections
import NIOCore
import NIOHTTP1
import NIOPosix

/// A client for a trace collector that accepts OTLP over HTTP.
struct Collector: Sendable {
    /// A host name or IP address.
    let host: String
    let port: Int
    /// The URL path to which traces are posted.
    let path: String
    /// Additional request headers, such as an API key.
    var headers: [(String, String)] = []

    /// The result of a request.
    enum ExportResult: Equatable {
        /// The collector has accepted the spans, except for `rejected` spans. The string is the collector's message.
        case accepted(rejected: Int, String)
        /// The collector will never accept the spans, for the given reason.
        case refused(String)
        /// The collector is temporarily unavailable. `pause` is the delay that its `Retry-After` header requests.
        case unavailable(String, pause: Duration?)
    }

    /// The maximum size of a response, in bytes.
    private static let maxResponseSize = 65_536
    /// The longest `Retry-After` that is honoured, in seconds.
    private static let maxRetryAfter = 3_600

    /// Sends a request, with a timeout of about `limit`.
    func post(_ request: [UInt8], within limit: Duration) async -> ExportResult {
        do {
            return try await withTimeout(limit) { try await post(request) }
        } catch is TimedOut {
            return .unavailable("no answer in time", pause: nil)
        } catch {
            return .unavailable("\(error)", pause: nil)
        }
    }

    /// Each request uses a new connection, because requests are infrequent.
    private func post(_ request: [UInt8]) async throws -> ExportResult {
        let channel = try await ClientBootstrap(group: .singletonMultiThreadedEventLoopGroup)
            .connectTimeout(.seconds(2))
            .connect(host: host, port: port) { channel in
                channel.eventLoop.makeCompletedFuture {
                    try channel.pipeline.syncOperations.addHTTPClientHandlers()
                    return try NIOAsyncChannel<HTTPClientResponsePart, HTTPClientRequestPart>(
                        wrappingChannelSynchronously: channel)
                }
            }
        var fields = HTTPHeaders(headers)
        for (name, value) in [
            ("host", "\(host.contains(":") ? "[\(host)]" : host):\(port)"), ("content-type", "application/x-protobuf"),
            ("content-length", "\(request.count)"), ("user-agent", "caramelo"), ("connection", "close"),
        ] { fields.replaceOrAdd(name: name, value: value) }
        let head = HTTPRequestHead(version: .http1_1, method: .POST, uri: path, headers: fields)
        return try await channel.executeThenClose { inbound, outbound in
            try await outbound.write(.head(head))
            try await outbound.write(.body(.byteBuffer(ByteBuffer(bytes: request))))
            try await outbound.write(.end(nil))
            var head: HTTPResponseHead?
            var body: [UInt8] = []
            reading: for try await part in inbound {
                switch part {
                case .head(let received): head = received
                case .body(let bytes) where body.count + bytes.readableBytes > Self.maxResponseSize: break reading
                case .body(let bytes): body += bytes.readableBytesView
                case .end: break reading
                }
            }
            guard let head else { return .unavailable("no answer", pause: nil) }
            return Self.result(Int(head.status.code), head.headers, body)
        }
    }

    /// Interprets the response (OTLP specification, "OTLP/HTTP Response").
    static func result(_ status: Int, _ headers: HTTPHeaders, _ body: [UInt8]) -> ExportResult {
        let message = ProtobufReader(body)
        switch status {
        case 200..<300:
            // ExportTraceServiceResponse.partial_success: rejected_spans, error_message.
            let partial = message.message(1)
            return .accepted(rejected: partial?.integer(1) ?? 0, partial?.text(2) ?? "")
        case 429, 502, 503, 504:
            let pause = headers.first(name: "retry-after").flatMap { Int($0) }
            return .unavailable(
                "HTTP status \(status)",
                pause: pause.map { .seconds(min(max(0, $0), Self.maxRetryAfter)) })
        default:
            // google.rpc.Status.message
            return .refused("HTTP status \(status)" + (message.text(2).map { ": \($0)" } ?? ""))
        }
    }
}
