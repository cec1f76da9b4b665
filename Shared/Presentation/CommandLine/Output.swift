import CarameloLanguages
import Glibc

/// A text colour or weight on a terminal. The raw value is the ANSI code.
package enum Style: String, Sendable {
    case bold = "1"
    /// For less important text.
    case dim = "2"
    /// For a failure.
    case red = "31"
    /// For a success.
    case green = "32"
    /// For a warning, or a result that is still open.
    case yellow = "33"
    /// For a quantity.
    case cyan = "36"
}

/// An unbuffered output stream: standard output or standard error.
package struct Output: Sendable {
    private let descriptor: Int32
    /// Whether the stream is a terminal, where lines can be rewritten.
    package let isTerminal: Bool
    private let isColoured: Bool

    /// Standard output, for results.
    package static let standard = Output(descriptor: STDOUT_FILENO)
    /// Standard error, for errors and hints.
    package static let error = Output(descriptor: STDERR_FILENO)

    private init(descriptor: Int32) {
        self.descriptor = descriptor
        isTerminal = isatty(descriptor) == 1
        func isSet(_ variable: String) -> Bool { getenv(variable).map { $0.pointee != 0 } ?? false }
        let isDumb = getenv("TERM").map { String(cString: $0) == "dumb" } ?? false
        isColoured = isTerminal && !isDumb && !isSet("NO_COLOR")
    }

    /// Applies a style to the text, if this stream uses colours.
    package func styled(_ text: String, _ style: Style?) -> String {
        guard isColoured, let style, !text.isEmpty else { return text }
        return "\u{1b}[\(style.rawValue)m\(text)\u{1b}[0m"
    }

    /// Draws a progress bar of 30 columns for a fraction from 0 to 1.
    package func bar(_ share: Double) -> String {
        let done = NumberFormat.bar(Int(share * 1000), of: 1000, width: 30)
        return styled(done, .green) + styled(String(repeating: "·", count: max(0, 30 - done.columns)), .dim)
    }

    package func line(_ text: String = "") { write(text + "\n") }

    /// Writes bytes as a line, such as a JSON object.
    package func line(_ bytes: [UInt8]) { write(bytes + [UInt8(ascii: "\n")]) }

    package func write(_ text: String) { write(Array(text.utf8)) }

    /// Writes bytes unchanged. If writing to standard output fails, for example on a full disk, the program exits with
    /// status 74, because the user may be saving results before deleting the originals. A closed pipe is ignored.
    package func write(_ bytes: [UInt8]) {
        var rest = bytes[...]
        while !rest.isEmpty {
            let count = rest.withUnsafeBytes { Glibc.write(descriptor, $0.baseAddress, $0.count) }
            if count < 0, errno == EINTR || errno == EAGAIN { continue }
            if count < 0, descriptor == STDOUT_FILENO, errno != EPIPE {
                Output.error.line("can't write the results: " + String(cString: strerror(errno)))
                exit(74)
            }
            if count <= 0 { return }
            rest = rest.dropFirst(count)
        }
    }
}
