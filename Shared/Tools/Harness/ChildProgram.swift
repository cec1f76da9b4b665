import CarameloLocking
import Foundation

/// A child process that runs in its own process group.
///
/// Foundation's `Process` is unsuitable on Linux for two reasons. It considers a process to be running while any other
/// process, such as a surviving grandchild, holds a socket that the process inherited. It also waits for all processes
/// sequentially on one thread, so waiting for one process can hide the exit of another indefinitely.
package final class ChildProgram: Sendable {
    package let id: pid_t
    private let termination = DispatchGroup()
    private let status = Locked<Int32?>(nil)

    /// Keeps a write to a killed child from terminating this process. SIGPIPE is handled rather than ignored, because
    /// child processes would inherit an ignored signal.
    private static let survivesBrokenPipes: Void = { Foundation.signal(SIGPIPE) { _ in } }()
    private static let devNull = open("/dev/null", O_RDWR | O_CLOEXEC)

    /// Starts a program.
    /// - Parameters:
    ///   - command: the program's path or its name in PATH, followed by its arguments.
    ///   - environment: variables to add to this process's environment.
    ///   - folder: the working directory; by default the working directory of this process.
    ///   - input, output, errors: the standard streams; by default `/dev/null`. This initializer closes the handles.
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
        // Swift does not import the macros WTERMSIG and WEXITSTATUS.
        let signalNumber = raw & 0x7f
        let exitStatus = (raw >> 8) & 0xff
        status.withLock { $0 = signalNumber == 0 ? exitStatus : -signalNumber }
        termination.leave()
    }

    package var isRunning: Bool { status.withLock { $0 == nil } }

    /// Sends a signal. After SIGSTOP, waits until all threads have stopped: the kernel wakes one thread to stop the
    /// others, which can keep running for a while on a busy machine.
    package func signal(_ number: Int32) {
        guard isRunning else { return }
        kill(id, number)
        // The wait needs a deadline, because another task may resume the program before this loop sees it stopped.
        let deadline = ContinuousClock.now + .seconds(10)
        while number == SIGSTOP, !isStopped, .now < deadline { usleep(1_000) }
    }

    /// Whether every thread of the program has stopped or exited.
    private var isStopped: Bool {
        let threads = (try? FileManager.default.contentsOfDirectory(atPath: "/proc/\(id)/task")) ?? []
        return threads.allSatisfy { thread in
            guard let status = try? String(contentsOfFile: "/proc/\(id)/task/\(thread)/status", encoding: .utf8) else {
                return true
            }
            return ["T", "Z", "X"].contains { status.contains("\nState:\t" + $0) }
        }
    }

    /// Waits until the program exits.
    /// - Returns: the exit status, or the negated number of the signal that terminated the program.
    @discardableResult
    package func ended() async -> Int32 {
        await withCheckedContinuation { continuation in termination.notify(queue: .global()) { continuation.resume() } }
        return waitUntilEnd()
    }

    /// Like ``ended()``, but blocks the current thread.
    @discardableResult
    package func waitUntilEnd() -> Int32 {
        termination.wait()
        return status.withLock { $0 ?? 0 }
    }
}
