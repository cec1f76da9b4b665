@_exported import CarameloExperiments
import CarameloLocking
import Foundation

/// Runs a program until it ends, and kills it after `seconds`.
/// - Returns: the exit status (or the negated number of the terminating signal), standard output and standard error.
/// - Throws: ``TestFailure`` with the program's output, if the timeout expired.
@discardableResult
package func run(
    _ program: String, _ arguments: [String], environment: [String: String] = [:],
    within seconds: Double = 2 * hangSeconds
) async throws -> (status: Int32, output: String, errors: String) {
    let output = Pipe()
    let errors = Pipe()
    let process = try ChildProgram(
        [program] + arguments, environment: environment, output: output.fileHandleForWriting,
        errors: errors.fileHandleForWriting)
    let hasTimedOut = Locked(false)
    let timeoutTask = Task {
        try await Task.sleep(for: .seconds(seconds))
        hasTimedOut.withLock { $0 = true }
        // Kill the whole process group, because the program's children may keep the pipes open.
        kill(-process.id, SIGKILL)
    }
    defer { timeoutTask.cancel() }
    async let out = read(output)
    async let err = read(errors)
    let texts = await (out, err)
    let status = await process.ended()
    if hasTimedOut.withLock({ $0 }) {
        throw TestFailure("not ended within \(seconds) s: \(program) \(arguments): \(texts)")
    }
    return (status, texts.0, texts.1)
}

/// Opens a log file for appending, and creates the file if it is missing.
package func openLog(_ path: String) throws -> FileHandle {
    if !FileManager.default.fileExists(atPath: path) {
        _ = FileManager.default.createFile(atPath: path, contents: nil)
    }
    let log = try FileHandle(forWritingTo: URL(filePath: path))
    try log.seekToEnd()
    return log
}

private func read(_ pipe: Pipe) async -> String {
    await withCheckedContinuation { continuation in
        // A blocking read needs its own thread. The task pool has one thread per processor, and adds only one more per
        // second.
        Thread.detachNewThread {
            let data = (try? pipe.fileHandleForReading.readToEnd()) ?? Data()
            continuation.resume(returning: String(decoding: data, as: UTF8.self))
        }
    }
}
