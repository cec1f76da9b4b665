import Glibc

/// A failure of Redis or of the connection to it.
package struct RedisError: Error, Sendable, CustomStringConvertible {
    package enum Code: Sendable, Equatable {
        /// There is no connection, or it was lost. A command in flight may have taken effect.
        case connectionLost
        /// No reply in time. The command may still take effect.
        case timedOut
        /// The server's error reply, which begins with a word in capitals such as `WRONGTYPE`.
        case server(String)
    }

    package let code: Code
    /// The message of the server or the client library.
    package let message: String

    init(_ code: Code, _ message: String) {
        self.code = code
        self.message = message
    }

    init(reply: String) {
        self.init(.server(reply), reply)
    }

    /// Creates the error for a failed read or write. EAGAIN means that the socket has timed out.
    init(errno number: Int32) {
        self = number == EAGAIN ? .noReply : unsafe RedisError(.connectionLost, String(cString: strerror(number)))
    }

    static let noReply = RedisError(.timedOut, "no answer from the server")
    static let closedByServer = RedisError(.connectionLost, "the server closed the connection")

    /// Prefixes the message with the server's address. An error reply from the server is returned unchanged.
    func at(_ address: RedisAddress) -> RedisError {
        if case .server = code { return self }
        return RedisError(code, "\(address.authority): \(message)")
    }

    package var description: String {
        switch code {
        case .connectionLost: "Redis is unavailable: \(message)"
        case .timedOut: "Redis took too long: \(message)"
        case .server: "Redis: \(message)"
        }
    }

    /// Whether the same command may succeed later, because the server is at fault: it is unreachable, loading its data,
    /// read-only, full or busy, or it refuses the login or a permission.
    package var isUnavailable: Bool {
        guard case .server(let reply) = code else { return true }
        let cause = Self.cause(of: reply)
        return Self.unavailableReplies.contains { cause.hasPrefix($0) }
    }

    /// Strips the prefix that Redis up to 6.2 adds to an error inside a script:
    /// `ERR Error running script (call to f_…): @user_script:12: @user_script: 12: -`.
    private static func cause(of reply: String) -> Substring {
        guard reply.hasPrefix("ERR Error running script"), let marker = reply.ranges(of: "@user_script").last else {
            return reply[...]
        }
        return reply[marker.upperBound...].drop { !$0.isLetter }
    }

    static let clientLimit = "ERR max number of clients"

    private static let unavailableReplies = [
        "LOADING", "READONLY", "MISCONF", "OOM", "NOREPLICAS", "BUSY ", "MASTERDOWN", "CLUSTERDOWN", "TRYAGAIN",
        "NOAUTH", "DENIED", "WRONGPASS", "NOPERM", "ERR AUTH ", "ERR Client sent AUTH", "ERR invalid password",
        clientLimit,
        "ERR DB index is out of range",
        // A missing permission inside a script: up to Redis 6.2, in 7, and from 8 on.
        "The user executing the script", "ERR The user executing the script", "ERR ACL failure in script",
    ]

    /// Whether the script is missing from the server's script cache.
    var isUnknownScript: Bool {
        guard case .server(let reply) = code else { return false }
        return reply.hasPrefix("NOSCRIPT")
    }
}
