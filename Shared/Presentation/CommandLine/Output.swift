import CarameloLanguages
import Glibc

/// A colour or weight on a terminal.
package enum Style: String, Sendable {
    /// Bold.
    case bold = "1"
    /// Less important.
    case dim = "2"
    /// Went wrong.
    case red = "31"
    /// Went well.
    case green = "32"
    /// Not decided.
    case yellow = "33"
    /// A quantity.
    case cyan = "36"
}

/// Where a program writes to, without a buffer.
package struct Output: Sendable {
    private let descriptor: Int32
    /// Whether it is a terminal, where lines can be rewritten.
    package let isTerminal: Bool
    private let isColoured: Bool

    /// Results.
    package static let standard = Output(descriptor: STDOUT_FILENO)
    /// Errors and hints.
    package static let error = Output(descriptor: STDERR_FILENO)

    private init(descriptor: Int32) {
        self.descriptor = descriptor
        isTerminal = isatty(descriptor) == 1
        func isSet(_ variable: String) -> Bool { getenv(variable).map { $0.pointee != 0 } ?? false }
        let isDumb = getenv("TERM").map { String(cString: $0) == "dumb" } ?? false
        isColoured = isTerminal && !isDumb && !isSet("NO_COLOR")
    }

    /// The text in a style, if this output has colours.
    package func styled(_ text: String, _ style: Style?) -> String {
        guard isColoured, let style, !text.isEmpty else { return text }
        return "\u{1b}[\(style.rawValue)m\(text)\u{1b}[0m"
    }

    /// A progress bar of 30 columns for a share from 0 to 1.
    package func bar(_ share: Double) -> String {
        let done = NumberFormat.bar(Int(share * 1000), of: 1000, width: 30)
        return styled(done, .green) + styled(String(repeating: "·", count: max(0, 30 - done.columns)), .dim)
    }

    package func line(_ text: String = "") { write(text + "\n") }

    /// Writes bytes as a line, such as a JSON object.
    package func line(_ bytes: [UInt8]) { write(bytes + [UInt8(ascii: "\n")]) }

    package func write(_ text: String) { write(Array(text.utf8)) }

    /// Writes bytes unchanged. If that fails, for example on a full disk, the program exits with status 74: somebody
    /// may be saving results before deleting the originals.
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
