import CarameloCommandLine
import CarameloLanguages
import Glibc

/// Reads a file piece by piece, or standard input for `-`.
///
/// A list is read in several passes, because its columns are inferred before the first row is sent. Input from a pipe
/// is therefore buffered in memory until ``stopBuffering()`` is called.
///
/// The class is not thread-safe. It is `Sendable` only so that it can be passed to the task that reads the file.
final class ImportFile: @unchecked Sendable {
    /// About ten million rows of text. The limit for workbooks is several times the size of a full sheet.
    static let maxTextSize = 2 << 30
    static let maxWorkbookSize = 512 << 20

    private static let pieceSize = 64 * 1024
    /// The limits for the first pass over a pipe: the number of bytes, and the total time spent waiting for the writer.
    private static let previewSize = 16 << 20
    private static let previewWait = Duration.seconds(2)
    private static let pollInterval = Duration.milliseconds(10)

    let name: String
    /// The path for reopening the file; nil for a pipe.
    private let path: String?
    private let descriptor: Int32
    private let size: Int?
    private var offset = 0
    /// The fraction of the file that has been read; nil if the file's size is unknown, as in a pipe.
    var fractionRead: Double? { size.map { $0 == 0 ? 1 : min(1, Double(offset) / Double($0)) } }
    /// The initial offset of a regular file. It may be nonzero if standard input has already been read in part.
    private let startOffset: Int
    /// The pieces that ``next()`` returns before it reads from the file again, in reverse order.
    private var replayPieces: [[UInt8]] = []
    /// All pieces read from a pipe; nil for a regular file, and during the last pass.
    private var pipeBuffer: [[UInt8]]?
    private var waited = Duration.zero
    /// Writes a line of notes. Tests replace it to suppress the output.
    var writeNoteLine: (String) -> Void = { Output.error.line($0) }

    /// Whether the first pass over a pipe has reached a limit. The pass can't wait for the end, because the writer may
    /// never close the pipe.
    var isPreviewComplete: Bool { size == nil && (offset >= Self.previewSize || waited >= Self.previewWait) }

    /// - Parameter report: the path of `--report`. It is checked here, so that an error appears before any question is
    ///   asked.
    /// - Throws: status 66 if the file can't be opened, and 64 or 73 if the report can't be written.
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
        // Erase the progress bar, which may be on the current line.
        let start = Output.error.isTerminal ? "\r\u{1b}[K" : ""
        writeNoteLine("\(start)bookings: \(name.printable): \(notes.joined(separator: "; ").printable)")
    }

    /// Starts a new pass at the beginning of the file.
    func rewind() {
        replayPieces = (pipeBuffer ?? []).reversed()
        guard size != nil else { return }
        lseek(descriptor, startOffset, SEEK_SET)
        offset = 0
    }

    /// Stops buffering a pipe. The current pass must be the last.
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

    /// Returns the next piece, or an empty piece at the end of the file. Returns nil if a pipe is idle and
    /// ``isPreviewComplete`` is true, so that the caller can end its first pass.
    /// - Throws: status 66 if the file can't be read, and 65 if it is too large.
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
