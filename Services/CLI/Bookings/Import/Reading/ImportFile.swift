import CarameloCommandLine
import CarameloLanguages
import Glibc

/// Reads a file piece by piece, or standard input for `-`.
///
/// A list is read several times: it is judged before its first row is sent. What comes from a pipe is kept in memory
/// for that, until ``stopBuffering()``.
///
/// It is `Sendable` only to be handed to the task that reads it.
final class ImportFile: @unchecked Sendable {
    /// About ten million rows of text. The limit for workbooks is several times the size of a full sheet.
    static let maxTextSize = 2 << 30
    static let maxWorkbookSize = 512 << 20

    private static let pieceSize = 64 * 1024
    /// How much of a pipe is judged in advance, and how long that may wait for its writer.
    private static let previewSize = 16 << 20
    private static let previewWait = Duration.seconds(2)
    private static let pollInterval = Duration.milliseconds(10)

    let name: String
    /// The path for reopening the file; nil for a pipe.
    private let path: String?
    private let descriptor: Int32
    private let size: Int?
    private var offset = 0
    /// How much was read, from 0 to 1; nil where the size is not known, as in a pipe.
    var fractionRead: Double? { size.map { $0 == 0 ? 1 : min(1, Double(offset) / Double($0)) } }
    /// Where a regular file began: standard input may have been read in part.
    private let startOffset: Int
    /// The pieces that ``next()`` returns before it reads on, the next one last.
    private var replayPieces: [[UInt8]] = []
    /// All that has come from a pipe; nil for a regular file, and once it is not needed any more.
    private var pipeBuffer: [[UInt8]]?
    private var waited = Duration.zero
    /// Prints a line with notes about the file.
    var writeNoteLine: (String) -> Void = { Output.error.line($0) }

    /// Whether enough of a pipe was seen to judge it. Its writer may never end.
    var isPreviewComplete: Bool { size == nil && (offset >= Self.previewSize || waited >= Self.previewWait) }

    /// - Parameter report: the file of `--report`, which is checked before any question is asked.
    /// - Throws: status 66 when it can't be opened, and 64 or 73 for the report.
    init(_ path: String, report: String? = nil) throws(ImportFailure) {
        name = path == "-" ? "standard input" : path
        descriptor = path == "-" ? STDIN_FILENO : open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK)
        if descriptor < 0 { throw Self.failure() }
        var status = stat()
        let isRegular = fstat(descriptor, &status) == 0 && status.st_mode & S_IFMT == S_IFREG
        size = isRegular ? Int(status.st_size) : nil
        let filePath = path == "-" ? "/dev/stdin" : path
        self.path = isRegular ? filePath : nil
        startOffset = isRegular ? lseek(descriptor, 0, SEEK_CUR) : 0
        pipeBuffer = isRegular ? nil : []
        if size ?? 0 > Self.maxTextSize { throw Self.tooLarge(Self.maxTextSize) }
        guard let report else { return }
        if isSame(as: report) {
            throw ImportFailure("--report would overwrite the input file: choose another name", status: 64)
        }
        try ImportReportFile(report, fields: []).remove()
    }

    deinit { if descriptor > STDERR_FILENO { close(descriptor) } }

    /// Prints notes about the file in one line.
    func printNotes(_ notes: [String]) {
        guard !notes.isEmpty else { return }
        // A progress bar may be in this line.
        let start = Output.error.isTerminal ? "\r\u{1b}[K" : ""
        writeNoteLine("\(start)bookings: \(name.printable): \(notes.joined(separator: "; ").printable)")
    }

    /// Goes back to the start.
    func rewind() {
        replayPieces = (pipeBuffer ?? []).reversed()
        guard size != nil else { return }
        lseek(descriptor, startOffset, SEEK_SET)
        offset = 0
    }

    /// Declares the current reading to be the last one.
    func stopBuffering() { pipeBuffer = nil }

    /// The first bytes, at least four if the file has them. ``next()`` returns them again.
    func peek() async throws(ImportFailure) -> [UInt8] {
        var start: [UInt8] = []
        while start.count < 4 {
            guard let more = try await next() else { continue }
            if more.isEmpty { break }
            start += more
        }
        replayPieces.append(start)
        return start
    }

    /// The next piece; an empty one is the end. It is nil while a pipe that has shown enough stays silent.
    /// - Throws: status 66 when it can't be read, 65 when it is too large.
    func next() async throws(ImportFailure) -> [UInt8]? {
        if let piece = replayPieces.popLast() { return piece }
        // read() would block one of the few threads that run all tasks.
        var poller = pollfd(fd: descriptor, events: Int16(POLLIN), revents: 0)
        while poll(&poller, 1, 0) == 0 {
            guard (try? await Task.sleep(for: Self.pollInterval)) != nil else { return [] }
            waited += Self.pollInterval
            if pipeBuffer != nil, isPreviewComplete { return nil }
        }
        let piece = try read()
        if offset > Self.maxTextSize { throw Self.tooLarge(Self.maxTextSize) }
        pipeBuffer?.append(piece)
        return piece
    }

    /// The path of a workbook, which is not read piece by piece.
    /// - Throws: status 65 for a pipe, and for a file that is too large.
    func workbookPath() throws(ImportFailure) -> String {
        guard let path else { throw ImportFailure("a workbook can't be read from a pipe: save it to a file first") }
        if size ?? 0 > Self.maxWorkbookSize { throw Self.tooLarge(Self.maxWorkbookSize) }
        return path
    }

    /// Whether another path leads to the same file.
    private func isSame(as other: String) -> Bool {
        var mine = stat()
        var others = stat()
        return fstat(descriptor, &mine) == 0 && stat(other, &others) == 0
            && (mine.st_dev, mine.st_ino) == (others.st_dev, others.st_ino)
    }

    private func read() throws(ImportFailure) -> [UInt8] {
        var count = 0
        let piece = [UInt8](unsafeUninitializedCapacity: Self.pieceSize) { buffer, initialized in
            repeat {
                count = Glibc.read(descriptor, buffer.baseAddress, buffer.count)
            } while count < 0 && errno == EINTR
            initialized = max(0, count)
        }
        if count < 0 { throw Self.failure() }
        offset += count
        return piece
    }

    private static func tooLarge(_ limit: Int) -> ImportFailure {
        ImportFailure("the file is larger than \(limit >> 20) MiB: import it in parts")
    }

    private static func failure() -> ImportFailure { ImportFailure(String(cString: strerror(errno)), status: 66) }
}
