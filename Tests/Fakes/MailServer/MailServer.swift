import CarameloSupport
import Foundation
import Synchronization

/// A real mail server on loopback (aiosmtpd of Python), until this goes.
package final class MailServer: Sendable {
    /// What the server says when it listens.
    private struct Start: Decodable {
        let port: Int
        let authorities: String
    }

    package let port: Int
    /// The PEM file of the authority that signed its certificate.
    package let authorities: String

    private let process: ChildProgram
    private let commands: FileHandle
    private let replies: FileHandle

    /// Why tests that need it are skipped.
    package static let hint = "needs Python's aiosmtpd (Debian: python3-aiosmtpd)"

    package static var isThere: Bool { python != nil }

    /// The first Python that has aiosmtpd.
    private static let python: String? = ["python3", "/usr/bin/python3"].first { python in
        (try? ChildProgram([python, "-c", "import aiosmtpd"]))?.waitUntilEnd() == 0
    }

    /// Starts one.
    /// - Parameter options: as JSON: `starttls` (`"offered"`, `"required"`), `implicit` (TLS), `login`
    ///   (`["user", "password"]`), `token` (`["user", "token"]`, for XOAUTH2), `utf8`, `refuses_sender`, `refuses` (the
    ///   reply to every RCPT), `needs_domain` (in the client's name), `mails_per_connection`, `most_connections`,
    ///   `slow` (seconds, for recipients of that name), `delays` (seconds before `greeting`, `MAIL`, `RCPT`), `port`,
    ///   `greets` (how many connections; later ones are closed), `slow_from_connection` (the seconds of `slow` begin
    ///   when so many have come), `allowed` (see ``allow(_:)``), `most_mails` (at a time; 432 beyond that),
    ///   `mails_per_second` (454 beyond that), `throttles_first` (454 for so many attempts), `limited` (the reply to
    ///   RCPT for addresses that contain this word).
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

    /// Freezes it, or lets it go on. While it is frozen, its connections stay open and get no answer.
    package func setSilent(_ isSilent: Bool) { process.signal(isSilent ? SIGSTOP : SIGCONT) }

    /// What has happened so far.
    package func report() throws -> Report { try JSONDecoder().decode(Report.self, from: ask("report")) }

    /// Lets the server accept so many mails in total. Later mails wait for their reply.
    package func allow(_ total: Int) throws { _ = try ask("allow \(total)") }

    /// Closes all connections, saying 421 first if `politely`.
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
