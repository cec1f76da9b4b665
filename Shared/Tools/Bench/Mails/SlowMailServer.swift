import CarameloHarness
import CarameloLocking
import Foundation

/// An SMTP server on the loopback interface that accepts every mail after a delay. It reads only the `Message-ID`. The
/// tests' mail server is unsuitable, because it parses each mail and its CPU time would distort the measurement.
final class SlowMailServer: Sendable {
    struct Mail: Sendable {
        /// The `Message-ID` with its brackets.
        let id: String
        /// When the mail was accepted, on the monotonic clock.
        let time: UInt64
    }

    private let port: Int
    private let listener: Int32
    private let delayMilliseconds: Int
    private let onMail: @Sendable (Mail) -> Void
    private let accepted = Locked<[Mail]>([])

    /// - Parameter onMail: called for each accepted mail, on the thread of its connection.
    init(delayMilliseconds: Int, onMail: @escaping @Sendable (Mail) -> Void = { _ in }) throws {
        let port = try FreePort.take()
        let listener = socket(AF_INET, Int32(SOCK_STREAM.rawValue | SOCK_CLOEXEC.rawValue), 0)
        var address = sockaddr_in()
        address.sin_family = sa_family_t(AF_INET)
        address.sin_addr.s_addr = INADDR_LOOPBACK.bigEndian
        address.sin_port = UInt16(port).bigEndian
        let status = withUnsafePointer(to: &address) { pointer in
            pointer.withMemoryRebound(to: sockaddr.self, capacity: 1) {
                bind(listener, $0, socklen_t(MemoryLayout<sockaddr_in>.size))
            }
        }
        guard status == 0, listen(listener, 1_024) == 0 else {
            close(listener)
            throw TestFailure("the mail server can't listen at port \(port)")
        }
        self.port = port
        self.listener = listener
        self.delayMilliseconds = delayMilliseconds
        self.onMail = onMail
        Thread.detachNewThread { self.serve() }
    }

    /// The settings with which notifier sends its mails to this server.
    var notifierSettings: [String: String] {
        ["SMTP_URL": "smtp://127.0.0.1:\(port)?starttls=never", "MAIL_FROM": "bookings@example.com"]
    }

    /// The mails accepted so far, in order.
    var mails: [Mail] { accepted.withLock { $0 } }

    /// Stops accepting connections.
    func stop() { shutdown(listener, Int32(SHUT_RDWR)) }

    private func serve() {
        while case let connection = accept(listener, nil, nil), connection >= 0 || errno == EINTR {
            if connection >= 0 { Thread.detachNewThread { self.runSession(on: connection) } }
        }
        close(listener)
    }

    private func runSession(on connection: Int32) {
        guard let input = fdopen(connection, "r") else { return }
        defer { fclose(input) }
        func respond(_ reply: String) { send(connection, reply + "\r\n", reply.utf8.count + 2, Int32(MSG_NOSIGNAL)) }
        // RFC 5321 allows lines of 1,000 bytes.
        var buffer = [CChar](repeating: 0, count: 1_024)
        func line() -> String? {
            buffer.withUnsafeMutableBufferPointer { fgets($0.baseAddress, 1_024, input).map { String(cString: $0) } }
        }
        respond("220 mail.example.com")
        while let command = line() {
            if command.hasPrefix("QUIT") { return respond("221 bye") }
            if command.hasPrefix("DATA") {
                respond("354 go on")
                guard let id = Self.messageID(line) else { return }
                if delayMilliseconds > 0 { Thread.sleep(forTimeInterval: Double(delayMilliseconds) / 1_000) }
                let mail = Mail(id: id, time: monotonicNow)
                accepted.withLock { $0.append(mail) }
                onMail(mail)
            }
            respond("250 ok")
        }
    }

    /// Reads a mail to its end, and returns its `Message-ID`; nil if the connection closes first.
    private static func messageID(_ line: () -> String?) -> String? {
        let header = "Message-ID: "
        var id = ""
        while let text = line() {
            if text == ".\r\n" { return id }
            if text.utf8.starts(with: header.utf8) { id = String(text.dropFirst(header.count).dropLast()) }
        }
        return nil
    }
}
