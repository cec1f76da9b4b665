import CarameloSupport
import Foundation
import Testing

/// A page of the manual, whose commands a test runs as they are written.
struct ManualPage {
    /// The shell code blocks of each section, by heading.
    private var blocks: [String: [String]] = [:]
    private(set) var headings: [String] = []

    init(_ name: String) throws {
        let text = try String(contentsOf: projectFile("docs/operating/\(name).md"), encoding: .utf8)
        for section in text.components(separatedBy: "\n## ").dropFirst() {
            let heading = String(section.prefix { $0 != "\n" })
            headings.append(heading)
            blocks[heading] = section.components(separatedBy: "```sh\n").dropFirst().map {
                $0.components(separatedBy: "```")[0]
            }
        }
    }

    subscript(heading: String, block: Int = 0) -> String {
        get throws { try #require(blocks[heading]?.dropFirst(block).first, "no commands below '\(heading)'") }
    }
}

/// A shell that runs an operator's commands with the programs and settings of a `TestSystem`.
struct OperatorShell {
    let folder: String
    var variables: [String: String]

    /// - Parameter brokerFolder: the server folder of the RabbitMQ node that `rabbitmqctl` controls.
    init(_ system: TestSystem, brokerFolder: String = TestEnvironment.folder) throws {
        folder = TestEnvironment.folder + "/shell-" + system.name
        try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
        let path = ProcessInfo.processInfo.environment["PATH"] ?? ""
        variables = system.environment.merging([
            "PATH": TestEnvironment.binaries + ":" + path, "SERVERS": TestEnvironment.serversScript,
            "BROKER": brokerFolder, "SHARED": TestEnvironment.folder, "HERE": folder,
        ]) { $1 }
    }

    /// Runs commands, and expects each to succeed.
    /// - Returns: their standard output.
    @discardableResult
    func type(_ commands: String, sourceLocation: SourceLocation = #_sourceLocation) async throws -> String {
        // PostgreSQL's tools must have the server's version. `pg` replaces the database's name, and the test itself
        // stops and starts booking-intake.
        let preamble = """
            set -euo pipefail; cd "$HERE"
            rabbitmqctl() { "$SERVERS" rabbitmqctl "$BROKER" "$@"; }
            pg_dump() { "$SERVERS" postgres "$SHARED" pg_dump "$@"; }
            pg_restore() { "$SERVERS" postgres "$SHARED" pg_restore "$@"; }
            pg() { "${@:1:$#-1}" -d "$DATABASE_URL"; }
            check_client() { :; }
            stop_intake() { :; }
            start_intake() { booking-intake --adopt-database; }

            """
        let done = try await run("/bin/bash", ["-c", preamble + commands], environment: variables)
        try #require(done.status == 0, "\(commands): \(done.output)\(done.errors)", sourceLocation: sourceLocation)
        return done.output
    }
}
