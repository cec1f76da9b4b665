import CarameloLocking
import Foundation

/// A program that this process has started, in a process group of its own.
///
/// Foundation's `Process` does not do on Linux. It believes that a process runs as long as anybody holds a socket that
/// the process has inherited, such as a child that outlives it. And one of its threads waits for all processes in turn:
/// while it waits for one, no other is seen to end. Whoever waits for that other one waits for ever.
package final class ChildProgram: Sendable {
    package let id: pid_t
    private let termination = DispatchGroup()
    private let status = Locked<Int32?>(nil)

    /// Writing to a program that was killed must not end this process. The signal is handled rather than ignored,
    /// because programs would inherit that it is ignored.
    private static let survivesBrokenPipes: Void = { Foundation.signal(SIGPIPE) { _ in } }()
    private static let devNull = open("/dev/null", O_RDWR | O_CLOEXEC)

    /// Starts a program.
    /// - Parameters:
    ///   - command: its name, which is looked for in PATH, or its path; then its arguments.
    ///   - environment: is added to this process's environment.
    ///   - folder: its working folder, if that is another one than this process's.
    ///   - input, output, errors: its standard files, which are closed here; without them it has `/dev/null`.
    package init(
        _ command: [String], environment: [String: String] = [:], in folder: String? = nil, input: FileHandle? = nil,
        output: FileHandle? = nil, errors: FileHandle? = nil
    ) throws {
        _ = Self.survivesBrokenPipes
        let variables = ProcessInfo.processInfo.environment.merging(environment) { $1 }.map { "\($0)=\($1)" }
        let files = [input, output, errors].map { $0?.fileDescriptor ?? Self.devNull }
        let started = Spawn.start(
            "/usr/bin/env", ["env"] + (folder.map { ["--chdir=" + $0] } ?? []) + command, environment: variables,
            files: [STDIN_FILENO: files[0], STDOUT_FILENO: files[1], STDERR_FILENO: files[2]])
        for file in [input, output, errors] where file !== FileHandle.standardError { try? file?.close() }
        guard let started else { throw TestFailure("can't start \(command)") }
        id = started
        termination.enter()
        Thread.detachNewThread { self.reap() }
    }

    /// Starts a program with pipes to its standard input and from its standard output.
    package static func withPipes(
        _ command: [String], errors: FileHandle? = nil
    ) throws -> (program: ChildProgram, input: FileHandle, output: FileHandle) {
        let input = Pipe()
        let output = Pipe()
        let program = try ChildProgram(
            command, input: input.fileHandleForReading, output: output.fileHandleForWriting, errors: errors)
        return (program, input.fileHandleForWriting, output.fileHandleForReading)
    }

    private func reap() {
        var raw: Int32 = 0
        while waitpid(id, &raw, 0) < 0, errno == EINTR {}
        status.withLock { $0 = raw & 0x7f == 0 ? raw >> 8 & 0xff : -(raw & 0x7f) }
        termination.leave()
    }

    package var isRunning: Bool { status.withLock { $0 == nil } }

    /// After SIGSTOP it waits until the program stands still. The kernel wakes one thread to stop the others, and on a
    /// busy machine those work on meanwhile.
    package func signal(_ number: Int32) {
        guard isRunning else { return }
        kill(id, number)
        // Another task may let it go on before it was seen stopped.
        let deadline = ContinuousClock.now + .seconds(10)
        while number == SIGSTOP, !isStopped, .now < deadline { usleep(1_000) }
    }

    /// Whether each of its threads is stopped or has ended.
    private var isStopped: Bool {
        let threads = (try? FileManager.default.contentsOfDirectory(atPath: "/proc/\(id)/task")) ?? []
        return threads.allSatisfy { thread in
            guard let status = try? String(contentsOfFile: "/proc/\(id)/task/\(thread)/status", encoding: .utf8) else {
                return true
            }
            return ["T", "Z", "X"].contains { status.contains("\nState:\t" + $0) }
        }
    }

    /// Waits until it ends.
    /// - Returns: its exit status, or the negative number of the signal that ended it.
    @discardableResult
    package func ended() async -> Int32 {
        await withCheckedContinuation { continuation in termination.notify(queue: .global()) { continuation.resume() } }
        return waitUntilEnd()
    }

    /// The same, while this thread waits.
    @discardableResult
    package func waitUntilEnd() -> Int32 {
        termination.wait()
        return status.withLock { $0 ?? 0 }
    }
}
