import Foundation

/// A span that the collector has received.
package struct CollectedSpan: Decodable, Sendable {
    /// The ids of a span and its trace, in hexadecimal digits.
    package struct Place: Decodable, Sendable, Hashable {
        package let trace: String
        package let span: String

        package init(trace: String, span: String) {
            self.trace = trace
            self.span = span
        }
    }

    package let trace: String
    package let span: String
    /// The span's `tracestate`.
    package let state: String
    /// The parent span's id; empty if there is none.
    package let parent: String
    package let name: String
    /// 1 is internal, 4 producer, 5 consumer.
    package let kind: Int
    /// The start time, in nanoseconds since 1970. ``end`` has the same unit.
    package let start: UInt64
    package let end: UInt64
    package let failed: Bool
    package let attributes: [String: String]
    package let links: [Place]
    /// The attributes of the process.
    package let resource: [String: String]
}

/// A trace collector that parses OTLP with OpenTelemetry's own protobuf definitions. It stops when this object is
/// released.
package final class Collector: Sendable {
    private struct Start: Decodable { let port: Int }

    /// The value of `OTEL_EXPORTER_OTLP_ENDPOINT`.
    package let endpoint: String
    private let process: ChildProgram
    private let input: Pipe
    private let output: URL

    package static let hint = "needs opentelemetry-proto, which can't be installed from PyPI"

    /// Whether the collector is installed, or can be.
    package static let isInstalled: Bool = {
        if !TestEnvironment.hasServers { return false }
        let installer = try? ChildProgram(command + ["install"], errors: .standardError)
        return installer?.waitUntilEnd() == 0
    }()

    private static let command: [String] = ["python3", projectFile("Tests/Fakes/Collector/collector.py").path]

    /// Starts a collector.
    /// - Parameter mode: `silent`, `rejecting`, `busy` or `locked`, as `collector.py` explains. By default all spans
    ///   are accepted.
    package init(_ mode: String? = nil) async throws {
        let output = URL(filePath: TestEnvironment.folder).appending(path: "collector-\(UUID()).jsonl")
        let input = Pipe()
        let process = try ChildProgram(
            Self.command + (mode.map { [$0] } ?? []), input: input.fileHandleForReading,
            output: try openLog(output.path), errors: try openLog(TestEnvironment.folder + "/collectors.log"))
        try await eventually("a collector that listens") {
            if !process.isRunning { throw TestFailure("it has ended") }
            return try !Self.lines(output).isEmpty
        }
        let start = try JSONDecoder().decode(Start.self, from: Data(Self.lines(output)[0].utf8))
        endpoint = "http://127.0.0.1:\(start.port)"
        self.process = process
        self.input = input
        self.output = output
    }

    deinit {
        try? input.fileHandleForWriting.close()
        process.waitUntilEnd()
        try? FileManager.default.removeItem(at: output)
    }

    /// The received spans, without the duplicates that a service sends when it gets no response.
    package func spans() throws -> [CollectedSpan] {
        var known: Set<String> = []
        return try Self.lines(output).dropFirst().compactMap { line in
            let span = try JSONDecoder().decode(CollectedSpan.self, from: Data(line.utf8))
            return known.insert(span.trace + span.span).inserted ? span : nil
        }
    }

    /// The complete lines of the collector's output.
    private static func lines(_ file: URL) throws -> [Substring] {
        let text = try String(contentsOf: file, encoding: .utf8)
        return text.split(separator: "\n", omittingEmptySubsequences: false).dropLast().map { $0 }
    }
}
