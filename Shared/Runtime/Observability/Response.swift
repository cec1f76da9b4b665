import Glibc
import NIOCore
import NIOHTTP1

/// An answer of the operations port.
package struct Response: Sendable {
    package enum Status: Int, Sendable {
        case ok = 200, seeOther = 303
        case badRequest = 400, unauthorized = 401, forbidden = 403, notFound = 404, methodNotAllowed = 405
        case conflict = 409, expectationFailed = 417, tooManyRequests = 429
        case internalServerError = 500, notImplemented = 501, serviceUnavailable = 503
    }

    /// A body, whole or made while it is sent.
    package enum Body: Sendable {
        case bytes([UInt8])
        /// Calls `send` with each piece, which waits until the client takes it.
        case pieces(@Sendable (_ send: ([UInt8]) async throws -> Void) async throws -> Void)
    }

    package var status: Status
    /// Its headers, except those that the server adds. A name may occur several times.
    package var headers: [(name: String, value: String)]
    private let body: Body

    /// - Parameter type: the body's `Content-Type`.
    package init(_ status: Status = .ok, _ headers: KeyValuePairs<String, String> = [:], type: String, _ body: Body) {
        self.status = status
        self.body = body
        self.headers = [("Content-Type", type)] + headers.map { ($0, $1) }
    }

    package init(
        _ status: Status = .ok, _ headers: KeyValuePairs<String, String> = [:],
        type: String = "text/plain; charset=utf-8", text: String
    ) {
        self.init(status, headers, type: type, .bytes(Array(text.utf8)))
    }

    /// Sends the browser to another page.
    package static func redirect(to address: String) -> Response {
        Response(.seeOther, ["Location": address], text: "")
    }

    /// Refuses a method at a path that has others.
    package static func methodNotAllowed(allowed: [String]) -> Response {
        let list = allowed.joined(separator: ", ")
        return Response(.methodNotAllowed, ["Allow": list], text: "allowed methods: \(list)\n")
    }

    /// Sends it in the form that the request's version and method need. For HEAD no piece is made.
    func send(on channel: any Channel, by server: String, inResponseTo request: HTTPRequestHead) async throws {
        func write(_ part: HTTPServerResponsePart) async throws { try await channel.writeAndFlush(part) }
        let hasBody = request.method != .HEAD
        var all = HTTPHeaders(headers + [("Connection", "close"), ("Server", server), ("Date", Self.date)])
        if case .bytes(let bytes) = body {
            all.add(name: "Content-Length", value: "\(bytes.count)")
        } else if hasBody, request.isAtLeastHTTP11 {
            all.add(name: "Transfer-Encoding", value: "chunked")
        }
        // Not flushed, so that a short response is sent in one piece.
        let head = HTTPResponseHead(version: .http1_1, status: .init(statusCode: status.rawValue), headers: all)
        channel.write(HTTPServerResponsePart.head(head), promise: nil)
        switch body {
        case _ where !hasBody: break
        case .bytes(let bytes): try await write(.body(.byteBuffer(ByteBuffer(bytes: bytes))))
        case .pieces(let make):
            do {
                try await make { try await write(.body(.byteBuffer(ByteBuffer(bytes: $0)))) }
            } catch {
                if !request.isAtLeastHTTP11 { await Self.resetOnClose(channel) }
                throw error
            }
        }
        try await write(.end(nil))
    }

    /// Without chunks a body ends with its connection. Only a reset tells the client that it is incomplete.
    private static func resetOnClose(_ channel: any Channel) async {
        guard let socket = channel as? any SocketOptionProvider else { return }
        try? await socket.setSoLinger(linger(l_onoff: 1, l_linger: 0)).get()
    }

    /// The current time in the format of RFC 9110. It is in English, because the process never sets a locale.
    private static var date: String {
        var now = time(nil)
        var parts = tm()
        var text = [UInt8](repeating: 0, count: 40)
        gmtime_r(&now, &parts)
        let length = strftime(&text, text.count, "%a, %d %b %Y %H:%M:%S GMT", &parts)
        return String(decoding: text.prefix(length), as: UTF8.self)
    }
}
