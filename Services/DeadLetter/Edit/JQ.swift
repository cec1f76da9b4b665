import CarameloConnections
import CarameloContract
import Glibc
import Subprocess
import Synchronization
import SystemPackage

/// Runs operators' programs with `jq` from Debian's package. jq runs as a child process, because a library in this
/// process could be neither interrupted nor limited in memory.
///
/// The child inherits no environment variables, and no files except its standard streams. jq has no network functions.
/// It reads files only for `import` and `include`, which must come first in a program. The wrapper around the
/// operator's program begins with a definition, so jq rejects both directives.
enum JQ {
    /// An error of the whole run, or of the program for one input.
    struct Failure: Error, CustomStringConvertible {
        let description: String
    }

    private static let maxCPUSeconds = 5
    private static let maxMemoryKiB = 98_304
    private static let maxOutputBytes = 8 << 20
    /// How long jq may go without writing a result. Tests raise this limit, because they starve each other of threads.
    @TaskLocal static var idleTimeout = Duration.seconds(10)

    /// The path of the installed jq, if there is one.
    static var path: String? {
        let folders = getenv("PATH").map { String(cString: $0) } ?? ""
        return (folders.split(separator: ":") + ["/usr/bin"]).map { $0 + "/jq" }.first { access($0, X_OK) == 0 }
    }

    /// Runs a program on each text, which should be JSON. The program must produce exactly one result per text.
    /// - Returns: the result as JSON, or the error, for each text.
    static func run(_ program: String, on texts: [String]) async throws(Failure) -> [Result<[UInt8], any Error>] {
        guard let path else {
            throw Failure(description: "jq is not installed on the host of the dead-letter service")
        }
        let whole = """
            def change: \(program)
            ; .[] | try ([limit(2; fromjson | change)] | if length == 1 then {result: (.[0] | tojson)}
            else error("the program must have one result for a letter, not \\(if length == 0 then "none" else "several" end)") end)
            catch {error: (if type == "string" then . else tojson end)}
            """
        let output = try await run(path, whole, input: JSON.encode(texts))
        let results = output.split(separator: UInt8(ascii: "\n")).map { line -> Result<[UInt8], any Error> in
            let object = try? JSON.object(Array(line), limit: .max)
            if let result = object?["result"]?.string { return .success(Array(result.utf8)) }
            return .failure(Failure(description: object?["error"]?.string ?? "jq gave a result that can't be read"))
        }
        let missing = Failure(description: "the program ended before it had a result")
        return texts.indices.map { $0 < results.count ? results[$0] : .failure(missing) }
    }

    /// Runs jq and returns its output.
    private static func run(_ path: String, _ program: String, input: [UInt8]) async throws(Failure) -> [UInt8] {
        // An unstructured task ignores cancellation, which would be reported as an error in the operator's program. The
        // resource limits soon end the child anyway.
        let child = Task { try await spawn(path, program, input: input) }
        guard let (status, transcript) = try? await child.value else {
            throw Failure(description: "jq can't be started")
        }
        if transcript.output.count > maxOutputBytes {
            throw Failure(description: "the results of the program are larger than \(maxOutputBytes >> 20) MiB")
        }
        if transcript.isTimedOut { throw Failure(description: "the program took too long") }
        if status.isSuccess { return transcript.output }
        // The first line of jq's error message, without its advice about shells.
        let message = String(decoding: transcript.errors, as: UTF8.self).split(separator: "\n").first
            .map { String($0).replacing("jq: error: ", with: "").replacing(" (Unix shell quoting issues?)", with: "") }
        guard case .exited(let code) = status, message?.contains("memory") != true else {
            throw Failure(description: "the program took more than \(maxCPUSeconds) s or \(maxMemoryKiB >> 10) MiB")
        }
        // Status 3 means a syntax error. Any other status means that the program halted or failed on its input.
        guard code == 3 else { return transcript.output }
        throw Failure(description: message ?? "jq can't parse the program")
    }

    /// The standard output and standard error of a run, and whether the run timed out.
    private struct Transcript {
        var output: [UInt8] = []
        var errors: [UInt8] = []
        var isTimedOut = false
    }

    private typealias Child = Execution<CustomWriteInput, SequenceOutput, SequenceOutput>

    private static func spawn(
        _ path: String, _ program: String, input: [UInt8]
    ) async throws -> (TerminationStatus, Transcript) {
        // After a syntax error, jq exits without reading its input. The resulting SIGPIPE must not terminate this
        // process.
        signal(SIGPIPE, SIG_IGN)
        let limits = "ulimit -t \(maxCPUSeconds) && ulimit -v \(maxMemoryKiB) && ulimit -f 0 && ulimit -c 0"
        let script = "cd / && \(limits) && exec \"$0\" \"$@\""
        // A nonexistent home directory keeps jq from loading definitions from `~/.jq`.
        let result = try await Subprocess.run(
            .path("/bin/sh"), arguments: ["-c", script, path, "-c", "-L", "/nonexistent", program],
            environment: .custom(["HOME": "/nonexistent"]), input: .inputWriter, output: .sequence, error: .sequence
        ) { child in
            async let written: Void = write(input, to: child)
            async let errors = readErrors(of: child)
            var transcript = await readOutput(of: child)
            transcript.errors = await errors
            await written
            return transcript
        }
        return (result.terminationStatus, result.closureResult)
    }

    private static func write(_ input: [UInt8], to child: Child) async {
        _ = try? await child.standardInputWriter.write(input)
        try? await child.standardInputWriter.finish()
    }

    /// Reads the results. Kills jq if it writes too much, or nothing for too long.
    private static func readOutput(of child: Child) async -> Transcript {
        var transcript = Transcript()
        var chunks = child.standardOutput.makeAsyncIterator()
        while transcript.output.count <= maxOutputBytes {
            let isTimedOut = Atomic(false)
            let timer = Task.after(idleTimeout) {
                isTimedOut.store(true, ordering: .relaxed)
                try? child.send(signal: .kill)
            }
            let chunk = try? await chunks.next()
            timer.cancel()
            await timer.value
            transcript.isTimedOut = isTimedOut.load(ordering: .relaxed)
            guard let chunk, !transcript.isTimedOut else { return transcript }
            chunk.withUnsafeBytes { transcript.output += $0 }
        }
        try? child.send(signal: .kill)
        return transcript
    }

    /// Drains standard error, and keeps about the first 4 KiB.
    private static func readErrors(of child: Child) async -> [UInt8] {
        var errors: [UInt8] = []
        var chunks = child.standardError.makeAsyncIterator()
        while let chunk = try? await chunks.next() {
            if errors.count < 4_096 { chunk.withUnsafeBytes { errors += $0 } }
        }
        return errors
    }
}
