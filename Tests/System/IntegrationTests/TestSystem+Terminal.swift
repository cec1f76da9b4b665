import CarameloSupport
import Foundation
import Testing

extension TestSystem {
    /// A Python script that runs a command with a controlling terminal, and writes the keystrokes to that terminal.
    private static let terminal = """
        import os, pty, sys
        child, terminal = pty.fork()
        if child == 0:
            os.execv(sys.argv[2], sys.argv[2:])
        os.write(terminal, sys.argv[1].encode())
        try:
            while text := os.read(terminal, 4096):
                sys.stdout.buffer.write(text)
        except OSError:
            pass
        sys.exit(os.waitstatus_to_exitcode(os.waitpid(child, 0)[1]))
        """

    /// Runs `bookings` on a pseudo-terminal, and requires the given exit status.
    /// - Parameters:
    ///   - keys: the user's keystrokes.
    ///   - isRedirected: whether standard output goes to `/dev/null` instead of the terminal.
    /// - Returns: the text shown on the terminal.
    @discardableResult
    func onTerminal(
        _ line: String, typing keys: String, isRedirected: Bool = false, status: Int32 = 0,
        sourceLocation: SourceLocation = #_sourceLocation
    ) async throws -> String {
        let shell = isRedirected ? ["/bin/sh", "-c", #"exec "$@" >/dev/null"#, "sh"] : []
        let command = shell + [TestEnvironment.binaries + "/bookings"] + line.split(separator: " ").map(String.init)
        let result = try await run(
            "/usr/bin/python3", ["-c", Self.terminal, keys] + command,
            environment: environment.merging(["NO_COLOR": "1"]) { $1 })
        try #require(
            result.status == status, "\(line): \(result.output)\(result.errors)", sourceLocation: sourceLocation)
        return result.output
    }
}
