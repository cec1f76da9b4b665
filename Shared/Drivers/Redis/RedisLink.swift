import CarameloCHiredis
import CarameloConnections
import Glibc

/// One open connection to Redis, which is discarded when it fails. hiredis connects and parses the replies. This class
/// sends and receives the bytes itself, because hiredis supports TLS only from version 1.0 on.
///
/// The class is not `Sendable`, which confines it to its actor's thread.
@safe final class RedisLink {
    private let context: UnsafeMutablePointer<redisContext>
    private let tls: RedisTLS?
    /// Whether sending or receiving has failed. The link is then unusable, because later replies might not match their
    /// commands.
    private(set) var isBroken = false
    private var hasReplied = false
    /// A hint for errors before the first reply. A server that requires TLS or a client certificate usually just closes
    /// the connection.
    private let handshakeHint: String

    /// Connects, without logging in.
    init(to address: RedisAddress, connectSeconds: Int, commandSeconds: Int) throws(RedisError) {
        caramelo_block_sigpipe()
        handshakeHint = address.isTLS ? address.files.question : "does the server require TLS (rediss://)?"
        let limit = timeval(tv_sec: connectSeconds, tv_usec: 0)
        guard let opened = unsafe redisConnectWithTimeout(address.host, Int32(address.port), limit) else {
            throw RedisError(.connectionLost, "out of memory")
        }
        do throws(RedisError) {
            guard unsafe opened.pointee.err == 0, unsafe redisSetTimeout(opened, limit) == REDIS_OK,
                unsafe redisEnableKeepAlive(opened) == REDIS_OK
            else { throw RedisError(.connectionLost, unsafe String(cString: caramelo_redis_failure(opened))) }
            tls = address.isTLS ? try RedisTLS(on: unsafe opened.pointee.fd, to: address) : nil
            unsafe redisSetTimeout(opened, timeval(tv_sec: commandSeconds, tv_usec: 0))
        } catch {
            unsafe redisFree(opened)
            throw error
        }
        unsafe context = opened
    }

    deinit { unsafe redisFree(context) }

    /// Whether the server has closed the connection since the last reply. Any readable data is treated as a close,
    /// because unsolicited messages are rare, and reconnecting does no harm.
    var isClosed: Bool {
        if isBroken { return true }
        var next: UInt8 = 0
        let count = unsafe recv(context.pointee.fd, &next, 1, Int32(MSG_PEEK | MSG_DONTWAIT))
        return count >= 0 || ![EAGAIN, EINTR].contains(errno)
    }

    /// Sends a command and reads its reply, which may be an error.
    func run(_ command: [String]) throws(RedisError) -> RedisReply {
        do throws(RedisError) {
            try send(Self.bytes(of: command))
            return try nextReply()
        } catch {
            isBroken = true
            if hasReplied || error.code == .timedOut { throw error }
            throw RedisError(error.code, "\(error.message) (\(handshakeHint))")
        }
    }

    /// Encodes a command in Redis' protocol (RESP), as an array of bulk strings.
    private static func bytes(of command: [String]) -> [UInt8] {
        var bytes = Array("*\(command.count)\r\n".utf8)
        for text in command {
            bytes += "$\(text.utf8.count)\r\n".utf8
            bytes += text.utf8
            bytes += "\r\n".utf8
        }
        return bytes
    }

    private func send(_ bytes: [UInt8]) throws(RedisError) {
        try unsafe bytes.withUnsafeBufferPointer { buffer throws(RedisError) in
            var rest = UnsafeRawBufferPointer(buffer)
            while unsafe !rest.isEmpty {
                let count = unsafe try write(rest)
                unsafe rest = UnsafeRawBufferPointer(rebasing: rest.dropFirst(count))
            }
        }
    }

    private func write(_ bytes: UnsafeRawBufferPointer) throws(RedisError) -> Int {
        if let tls { return unsafe try tls.write(bytes) }
        while true {
            let count = unsafe Glibc.write(context.pointee.fd, bytes.baseAddress, bytes.count)
            if count > 0 { return count }
            if errno != EINTR { throw RedisError(errno: errno) }
        }
    }

    private func nextReply() throws(RedisError) -> RedisReply {
        while true {
            var next: UnsafeMutableRawPointer?
            guard unsafe redisReaderGetReply(context.pointee.reader, &next) == REDIS_OK else {
                throw RedisError(.connectionLost, unsafe String(cString: caramelo_redis_nonsense(context)))
            }
            if let next = unsafe next {
                defer { unsafe freeReplyObject(next) }
                hasReplied = true
                return unsafe RedisReply(copying: next.assumingMemoryBound(to: redisReply.self))
            }
            try receive()
        }
    }

    /// Passes received bytes to hiredis' parser.
    private func receive() throws(RedisError) {
        try unsafe withUnsafeTemporaryAllocation(byteCount: 16_384, alignment: 1) { buffer throws(RedisError) in
            let count = unsafe try read(into: buffer)
            unsafe redisReaderFeed(context.pointee.reader, buffer.baseAddress, count)
        }
    }

    private func read(into buffer: UnsafeMutableRawBufferPointer) throws(RedisError) -> Int {
        if let tls { return unsafe try tls.read(into: buffer) }
        while true {
            let count = unsafe Glibc.read(context.pointee.fd, buffer.baseAddress, buffer.count)
            if count > 0 { return count }
            if count == 0 { throw .closedByServer }
            if errno != EINTR { throw RedisError(errno: errno) }
        }
    }
}
