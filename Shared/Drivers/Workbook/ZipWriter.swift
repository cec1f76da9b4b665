/// Writes a ZIP archive in chunks, in memory. minizip is not used, because it writes only to files, and a service may
/// have no writable folder.
///
/// Each file's checksum and sizes follow its content, so bytes that ``take()`` has returned never need to change. Each
/// file and the whole archive must be smaller than 4 GiB.
struct ZipWriter {
    private struct OpenFile {
        let name: String
        let offset: Int
        let deflater = Deflater()
    }

    private var file: OpenFile?
    private var output: [UInt8] = []
    private var takenCount = 0
    private var directory: [UInt8] = []
    private var fileCount = 0

    /// The header fields that all files share: ZIP version 2.0, the flags for UTF-8 names and a trailing data
    /// descriptor, the method deflate, and the modification date 1980-01-01.
    private static let properties = shorts(20, 0x0808, 8, 0, 0x21)

    /// Ends the current file, and begins another file.
    mutating func beginFile(_ name: String) {
        endFile()
        file = OpenFile(name: name, offset: takenCount + output.count)
        output += Self.longs(0x0403_4b50) + Self.properties + Self.longs(0, 0, 0) + Self.shorts(name.utf8.count, 0)
        output += name.utf8
    }

    /// Appends to the current file.
    mutating func write(_ text: String) {
        file?.deflater.compress(Array(text.utf8), into: &output)
    }

    /// Ends the current file and the archive.
    mutating func finish() {
        endFile()
        let offset = takenCount + output.count
        output += directory + Self.longs(0x0605_4b50) + Self.shorts(0, 0, fileCount, fileCount)
        output += Self.longs(directory.count, offset) + Self.shorts(0)
    }

    /// Removes and returns the bytes of the archive that are ready.
    mutating func take() -> [UInt8] {
        defer { output = [] }
        takenCount += output.count
        return output
    }

    private mutating func endFile() {
        guard let file else { return }
        self.file = nil
        file.deflater.compress([], isLast: true, into: &output)
        let descriptor = Self.longs(file.deflater.checksum, file.deflater.outputCount, file.deflater.inputCount)
        output += Self.longs(0x0807_4b50) + descriptor
        directory += Self.longs(0x0201_4b50) + Self.shorts(20) + Self.properties + descriptor
        directory += Self.shorts(file.name.utf8.count, 0, 0, 0, 0) + Self.longs(0, file.offset) + file.name.utf8
        fileCount += 1
    }

    /// Encodes 16-bit little-endian numbers.
    private static func shorts(_ numbers: Int...) -> [UInt8] {
        numbers.flatMap { [UInt8(truncatingIfNeeded: $0), UInt8(truncatingIfNeeded: $0 >> 8)] }
    }

    /// Encodes 32-bit little-endian numbers.
    private static func longs(_ numbers: Int...) -> [UInt8] {
        numbers.flatMap { shorts($0, $0 >> 16) }
    }
}
