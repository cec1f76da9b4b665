import ArgumentParser
import CarameloCommandLine
import CarameloExperiments
import Foundation

/// The options for the load and the report, which every kind of run has.
package struct RunOptions: ParsableArguments, Sendable {
    package static let exitStatuses =
        "Exit status: 0 no errors found, 1 errors found, 2 wrong usage, 3 the run itself failed."

    @Option(help: "Send commands for this long.")
    var seconds = 120
    @Option(help: ArgumentHelp("The same seed repeats a run's commands (default: random).", valueName: "number"))
    var seed: UInt64?
    @Option(help: "The number of commands per second.")
    var rate = 300
    @Option(
        help: ArgumentHelp(
            "Report an error if in any ten seconds less than 99 % of the outcomes arrive within this time.",
            valueName: "seconds"))
    package var maxP99: Double?
    @Flag(help: "Print report.json as the last line, without its timeline, and write no files.")
    var json = false
    @Option(help: ArgumentHelp("The folder for report.html and report.json.", valueName: "folder"))
    var report = ".local/chaos"
    @Option(
        help: ArgumentHelp("Also write the report's page to this file or pipe, even with --json.", valueName: "file"))
    var html: String?
    @Option(
        name: .customLong("patience"),
        help: ArgumentHelp("Wait this long for missing effects.", valueName: "seconds", visibility: .hidden))
    package var timeoutSeconds = 120

    package init() {}

    package func validate() throws {
        guard 1...86_400 ~= seconds else { throw ValidationError("--seconds must be from 1 to 86400.") }
        guard 1...10_000 ~= rate else { throw ValidationError("--rate must be from 1 to 10000.") }
    }

    /// The setup of a run without faults. Each call draws a new seed, unless `--seed` is given.
    package func makeSetup() -> Verdict.Setup {
        Verdict.Setup(seed: seed ?? .random(in: 0..<1_000_000), seconds: seconds, replicas: 2, rate: rate, faults: [])
    }

    /// Prints and writes the report.
    /// - Throws: an `ExitCode` of 1 if the verdict has findings.
    package func conclude(_ verdict: Verdict) throws {
        try writeReport(verdict)
        guard verdict.isValid else { throw ExitCode(1) }
    }

    private func writeReport(_ verdict: Verdict) throws {
        verdict.printTable()
        if let html {
            // Data.write would fail for a pipe, which cannot be synchronized.
            let file = open(html, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0o666)
            guard file >= 0 else { throw TestFailure("cannot write \(html): \(String(cString: strerror(errno)))") }
            try FileHandle(fileDescriptor: file, closeOnDealloc: true).write(
                contentsOf: Data(Report.page(verdict).markup.utf8))
        }
        if json {
            var short = verdict
            short.timeline = Timeline()
            return Output.standard.line(String(decoding: try JSONEncoder().encode(short), as: UTF8.self))
        }
        let folder = URL(filePath: report)
        try Report.page(verdict).write("report", with: encoded(verdict), to: folder)
        for name in ["report.html", "report.json"] { Output.standard.line(folder.appending(path: name).path) }
    }
}
