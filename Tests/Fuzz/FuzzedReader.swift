import Foundation

/// A fuzz target: a parser of untrusted data. No input may cause a trap, a memory error, a hang or a huge allocation.
protocol FuzzedReader: Sendable {
    /// The inputs from which mutations start.
    func samples() throws -> [[UInt8]]
    /// Reads an input and uses the result. A wrong result fails a precondition.
    func read(_ input: [UInt8]) throws
}

/// Loads the files in the repository that serve as the seed corpus.
enum SampleFiles {
    static func bytes(_ path: String) throws -> [UInt8] { Array(try Data(contentsOf: URL(filePath: path))) }

    /// The files of a folder whose names have a suffix.
    static func all(in folder: String, suffix: String) throws -> [(name: String, bytes: [UInt8])] {
        let names = try FileManager.default.subpathsOfDirectory(atPath: folder).filter { $0.hasSuffix(suffix) }
        precondition(!names.isEmpty, "\(folder) has no samples")
        return try names.sorted().map { (URL(filePath: $0).lastPathComponent, try bytes("\(folder)/\($0)")) }
    }

    static func messages() throws -> [(name: String, bytes: [UInt8])] {
        try all(in: "Shared/AsyncAPI/examples", suffix: ".json")
    }

    static func lists(suffix: String) throws -> [[UInt8]] {
        try all(in: "Tests/Checks/Releases/scripts/files", suffix: suffix).map(\.bytes)
    }
}

/// An unnamed temporary file, for readers that take a path.
enum InputFile {
    private static let descriptor = fileno(tmpfile())

    /// Replaces the contents of the file, and returns its path.
    static func path(with bytes: [UInt8]) -> String {
        let isWritten = pwrite(descriptor, bytes, bytes.count, 0) == bytes.count
        precondition(isWritten && ftruncate(descriptor, bytes.count) == 0, "the temporary file can't be written")
        return "/proc/self/fd/\(descriptor)"
    }
}
