import CarameloSupport
import Foundation
import Synchronization

/// A real SMTP server (Python's aiosmtpd) on the loopback interface. It stops when this object is released.
package final class MailServer: Sendable {
    /// The line that the server prints once it is listening.
    private struct Start: Decodable {
        let port: Int
        let authorities: String
    }

    package let port: Int
    /// The PEM file of the certificate authority that signed the server's certificate.
    package let authorities: String

    private let process: ChildProgram
    private let commands: FileHandle
    private let replies: FileHandle

    /// The reason that is shown when tests are skipped because the server is not installed.
    package static let hint = "needs Python's aiosmtpd (Debian: python3-aiosmtpd)"

    package static var isInstalled: Bool { python != nil }

    /// The first Python that has aiosmtpd.
    private static let python: String? = ["python3", "/usr/bin/python3"].first { python in
        (try? ChildProgram([python, "-c", "import aiosmtpd"]))?.waitUntilEnd() == 0
    }

    /// Starts a server.
    /// - Parameter options: a JSON object with any of these keys:
    ///   - `port`: the port to listen on.
    ///   - `starttls`: `"offered"` or `"required"`. `implicit`: use implicit TLS.
    ///   - `login`: `["user", "password"]`. `token`: `["user", "token"]`, for XOAUTH2.
    ///   - `utf8`: offer SMTPUTF8.
    ///   - `refuses_sender`: refuse MAIL. `refuses`: the reply to every RCPT outside the `own_domains`.
    ///   - `refuses_content`: the reply to every mail's content.
    ///   - `limited`: the reply to RCPT for addresses that contain the word `limited`.
    ///   - `needs_domain`: require a domain in the client's name.
    ///   - `mails_per_connection`, `most_connections`: limits for mails and connections.
    ///   - `greets`: the number of connections that are greeted. Later connections are closed.
    ///   - `slow`: the delay in seconds for recipients whose address starts with `slow`.
    ///   - `slow_from_connection`: the `slow` delay begins when this many connections have been opened.
    ///   - `delays`: the seconds before the `greeting`, and before the replies to `MAIL` and `RCPT`.
    ///   - `allowed`: see ``allow(_:)``.
    ///   - `most_mails`: the limit for concurrent mails. Further mails get 432.
    ///   - `mails_per_second`: the rate limit. Further mails get 454.
    ///   - `throttles_first`: the number of initial attempts that get 454.
    package init(_ options: String = "{}") throws {
        guard let python = Self.python else { throw TestFailure(Self.hint) }
        let script = URL(filePath: #filePath).deletingLastPathComponent().appending(path: "server.py").path
        (process, commands, replies) = try ChildProgram.withPipes([python, script, options], errors: .standardError)
        let start = try JSONDecoder().decode(Start.self, from: Self.line(replies))
        port = start.port
        authorities = start.authorities
    }

    deinit { stop() }

    package func stop() {
        if process.isRunning { setSilent(false) }
        try? commands.close()
        process.waitUntilEnd()
    }

    /// Freezes or resumes the server. While the server is frozen, its connections stay open and get no reply.
    package func setSilent(_ isSilent: Bool) { process.signal(isSilent ? SIGSTOP : SIGCONT) }

    /// The connections and mails that the server has received so far.
    package func report() throws -> Report { try JSONDecoder().decode(Report.self, from: ask("report")) }

    /// Lets the server accept `total` mails since its start. Later mails wait for their reply.
    package func allow(_ total: Int) throws { try set(#"{"allowed": \#(total)}"#) }

    /// Changes options that concern replies.
    /// - Parameter options: a JSON object on one line.
    package func set(_ options: String) throws { _ = try ask("set " + options) }

    /// Closes all connections. If `politely` is true, the server sends a 421 reply first.
    package func hangUp(politely: Bool) throws { _ = try ask(politely ? "goodbye" : "hangup") }

    private func ask(_ command: String) throws -> Data {
        try commands.write(contentsOf: Data((command + "\n").utf8))
        return try Self.line(replies)
    }

    private static func line(_ handle: FileHandle) throws -> Data {
        var line = Data()
        // The server prints one line for each command, so nothing follows the line's end.
        while line.last != UInt8(ascii: "\n"), case let part = handle.availableData, !part.isEmpty { line += part }
        guard !line.isEmpty else { throw TestFailure("the mail server of the tests has ended") }
        return line
    }
}
