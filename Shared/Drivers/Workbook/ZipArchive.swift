import CarameloCWorkbook

/// Reads the files of a ZIP archive in chunks, one file at a time.
@safe final class ZipArchive {
    /// Guards against ZIP bombs: a file above this size may have a compression ratio of at most 100. A spreadsheet's
    /// XML has a ratio of about 10, and a bomb about 1,000.
    private static let ratioCheckThreshold = 16 << 20
    private static let maxUnpackedSize = 4 << 30
    private static let pieceSize = 64 * 1024

    private let archive: unzFile
    private var name = ""
    private var packed = 0
    private var unpacked = 0
    private var size = 0
    /// The fraction of the open file that has been read, from 0 to 1.
    var share: Double { size == 0 ? 1 : min(1, Double(unpacked) / Double(size)) }

    init(path: String) throws(WorkbookError) {
        guard let archive = unsafe unzOpen64(path) else {
            throw WorkbookError("it begins like a workbook (.xlsx), but its end is missing: copy or save it again")
        }
        unsafe self.archive = archive
    }

    deinit { unsafe unzClose(archive) }

    /// Closes the current file and opens the named file. Returns `false` if the archive has no such file.
    func open(_ name: String) throws(WorkbookError) -> Bool {
        unsafe unzCloseCurrentFile(archive)
        // Some programs on Windows write backslashes.
        let spellings = [name, String(name.map { $0 == "/" ? "\\" : $0 })]
        // The argument 2 makes the search case-insensitive, because programs differ in capitalization.
        guard spellings.contains(where: { unsafe unzLocateFile(archive, $0, 2) == UNZ_OK }) else { return false }
        var information = unz_file_info64()
        guard unsafe unzGetCurrentFileInfo64(archive, &information, nil, 0, nil, 0, nil, 0) == UNZ_OK,
            unsafe unzOpenCurrentFile(archive) == UNZ_OK
        else { throw .damaged(name) }
        packed = Int(clamping: information.compressed_size)
        unpacked = 0
        size = Int(clamping: information.uncompressed_size)
        self.name = name
        return true
    }

    /// Returns the next chunk of the open file; empty at the end of the file.
    func next() throws(WorkbookError) -> [UInt8] {
        var count: Int32 = 0
        let piece = unsafe [UInt8](unsafeUninitializedCapacity: Self.pieceSize) { buffer, initialized in
            count = unsafe unzReadCurrentFile(archive, buffer.baseAddress, UInt32(buffer.count))
            initialized = max(0, Int(count))
        }
        // minizip verifies the checksum when a fully read file is closed.
        let hasWrongChecksum = unsafe count == 0 && unzCloseCurrentFile(archive) == UNZ_CRCERROR
        if count < 0 || hasWrongChecksum { throw .damaged(name) }
        unpacked += piece.count
        let exceedsRatio = unpacked > Self.ratioCheckThreshold && unpacked / 100 > packed
        if exceedsRatio || unpacked > Self.maxUnpackedSize {
            throw WorkbookError(
                "its part \(name) expands to more than 100 times its compressed size, or to more than 4 GiB")
        }
        return piece
    }
}
