import CarameloCommandLine
import CarameloContract
import CarameloLanguages
import Glibc
import Subprocess
import SystemPackage

/// Obtains a new body from the user's text editor, or from a file.
enum Editor {
    /// Opens a body in `$VISUAL`, `$EDITOR` or vi, and returns the saved body. On failure, prints an error and returns
    /// `nil`.
    static func edit(_ old: [UInt8], _ id: String) async -> [UInt8]? {
        let variables = [getenv("VISUAL"), getenv("EDITOR")]
        let editor = variables.compactMap { $0.map { String(cString: $0) } }.first { !$0.isEmpty }
        var path = Array("/tmp/dead-letter-\(id)-XXXXXX".utf8CString)
        let file = mkstemp(&path)
        guard file >= 0 else { return printError("can't write a temporary file") }
        let name = String(decoding: path.dropLast().map { UInt8(truncatingIfNeeded: $0) }, as: UTF8.self)
        defer { unlink(name) }
        let shown = JSON.readable(old).map { Array(($0 + "\n").utf8) } ?? old
        _ = shown.withUnsafeBytes { write(file, $0.baseAddress, $0.count) }
        close(file)
        // Run the editor through a shell, because the variable may include options.
        let result = try? await Subprocess.run(
            .path("/bin/sh"), arguments: ["-c", "\(editor ?? "vi") \"$0\"", name], input: .currentStandardInput,
            output: .currentStandardOutput, error: .currentStandardError)
        guard result?.terminationStatus.isSuccess == true else { return printError("the editor ended with an error") }
        guard let new = read(name) else { return nil }
        return new == shown ? old : new
    }

    /// Returns the contents of a file. On failure, prints an error and returns `nil`.
    static func read(_ name: String) -> [UInt8]? {
        guard let file = fopen(name, "r") else { return printError("can't read \(name)") }
        defer { fclose(file) }
        var bytes: [UInt8] = []
        var buffer = [UInt8](repeating: 0, count: 65_536)
        while case let count = fread(&buffer, 1, buffer.count, file), count > 0 { bytes += buffer[..<count] }
        return bytes
    }

    private static func printError(_ message: String) -> [UInt8]? {
        Output.error.line("✘ \(message.printable)")
        return nil
    }
}
