import Foundation

/// One running replica of a service.
package final class ServiceProcess: Sendable {
    package let name: String
    package let port: Int
    /// The path of the log file.
    private let file: String
    private let process: ChildProgram

    /// Starts the process.
    /// - Parameters:
    ///   - binary: an executable to run instead of the service's own.
    ///   - environment: variables to add to this process's environment.
    ///   - folder: the working directory, which also holds the log file.
    ///   - label: the name of the log file without `.log`. Output is appended to an existing file.
    package init(
        _ name: String, binary: String? = nil, environment: [String: String], in folder: String, label: String? = nil
    ) throws {
        self.name = name
        port = try FreePort.take()
        try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
        file = "\(folder)/\(label ?? "\(name)-\(port)").log"
        let output = try openLog(file)
        process = try ChildProgram(
            [binary ?? TestEnvironment.binaries + "/" + name],
            environment: ["HTTP_PORT": "\(port)", "LOG_LEVEL": "debug"].merging(environment) { $1 }, in: folder,
            output: output, errors: output)
    }

    package var id: Int32 { process.id }

    package var isRunning: Bool { process.isRunning }

    package func signal(_ number: Int32) { process.signal(number) }

    /// Waits until the process ends, and kills it if it hangs.
    /// - Returns: see ``ended()``.
    @discardableResult
    package func end() async -> Int32 {
        // A stopped process would not handle a pending signal.
        signal(SIGCONT)
        try? await eventually("end of \(name)") { !process.isRunning }
        signal(SIGKILL)
        return await process.ended()
    }

    /// Waits until the process ends.
    /// - Returns: the exit status, or the negated number of the signal that terminated the process.
    package func ended() async -> Int32 { await process.ended() }

    package var logged: String { (try? String(contentsOfFile: file, encoding: .utf8)) ?? "" }

    /// The last lines of the log, for error messages.
    package var lastLines: String { logged.split(separator: "\n").suffix(3).joined(separator: " | ") }

    // MARK: The operations port

    /// Sends a GET request to the operations port. `path` has no leading slash.
    package func get(_ path: String) async throws -> TestHTTPResponse {
        try await TestHTTPResponse("GET", "http://127.0.0.1:\(port)/\(path)", within: Int(hangSeconds))
    }

    /// Whether the metrics report a queue as stalled.
    package func isStalled(_ queue: String) async throws -> Bool {
        try await get("metrics").body.contains("caramelo_stalled{queue=\"\(queue)\"} 1")
    }

    /// Sends an HTTP request to the operations port.
    /// - Parameter form: the fields of a form for a POST request.
    package func ask(
        _ path: String, form: KeyValuePairs<String, String>? = nil, headers: [String: String] = [:]
    ) async throws -> TestHTTPResponse {
        var arguments = ["-sS", "-i", "-m", "\(hangSeconds)", "--noproxy", "*", "http://127.0.0.1:\(port)\(path)"]
        for (name, value) in headers { arguments += ["-H", "\(name): \(value)"] }
        if let form {
            arguments += ["-X", "POST"]
            for (name, value) in form { arguments += ["--data-urlencode", "\(name)=\(value)"] }
        }
        let response = try await run("/usr/bin/curl", arguments)
        let parts = response.output.replacing("\r\n", with: "\n").split(separator: "\n\n", maxSplits: 1)
        let lines = parts.first?.split(separator: "\n") ?? []
        let status = lines.first?.split(separator: " ").dropFirst().first.flatMap { Int($0) }
        guard let status else { throw TestFailure("\(path): \(response.output)\(response.errors)") }
        let fields = lines.dropFirst().compactMap { line -> (String, String)? in
            let field = line.split(separator: ":", maxSplits: 1)
            return field.count == 2 ? (field[0].lowercased(), field[1].trimmingCharacters(in: .whitespaces)) : nil
        }
        return TestHTTPResponse(
            status: status, headers: Dictionary(fields) { $1 }, body: parts.count > 1 ? String(parts[1]) : "")
    }

    /// The setting with which a service accepts ``page(_:headers:)``.
    package static let pageLogin = ["HTTP_ADMIN_TOKEN": pageToken]
    private static let pageToken = "the token of these tests"

    /// Requests a page with the token of ``pageLogin``.
    package func page(_ path: String, headers: [String: String] = [:]) async throws -> TestHTTPResponse {
        try await ask(path, headers: headers.merging(["Authorization": "Bearer \(Self.pageToken)"]) { $1 })
    }

    /// Sends the bytes of a request to the operations port, and reads until the service closes the connection.
    /// - Returns: the response; `nil` if the connection stays open.
    package func exchange(_ request: String) async throws -> String? {
        let script = "exec 3<>/dev/tcp/127.0.0.1/\(port) && printf %s \"$1\" >&3 && timeout \(hangSeconds) cat <&3"
        let done = try await run("/bin/bash", ["-c", script, "exchange", request])
        return done.status == 0 ? done.output : nil
    }
}
