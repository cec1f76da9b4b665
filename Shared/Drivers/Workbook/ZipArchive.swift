import CarameloCWorkbook

/// Unpacks the files of a ZIP archive piece by piece, one at a time.
@safe final class ZipArchive {
    /// Guards against ZIP bombs: files above this size may have a compression ratio of at most 100. A spreadsheet's XML
    /// has about 10, a bomb about 1,000.
    private static let ratioCheckThreshold = 16 << 20
    private static let maxUnpackedSize = 4 << 30
    private static let pieceSize = 64 * 1024

    private let archive: unzFile
    private var name = ""
    private var packed = 0
    private var unpacked = 0
    private var size = 0
    /// How much of the open file is read, from 0 to 1.
    var share: Double { size == 0 ? 1 : min(1, Double(unpacked) / Double(size)) }

    init(path: String) throws(WorkbookError) {
        guard let archive = unsafe unzOpen64(path) else {
            throw WorkbookError("it begins like a workbook (.xlsx), but its end is missing: copy or save it again")
        }
        unsafe self.archive = archive
    }

    deinit { unsafe unzClose(archive) }

    /// Closes the open file and opens another; false when there is none of that name.
    func open(_ name: String) throws(WorkbookError) -> Bool {
        unsafe unzCloseCurrentFile(archive)
        // Some programs on Windows write backslashes.
        let spellings = [name, String(name.map { $0 == "/" ? "\\" : $0 })]
        // 2 ignores letter case, in which programs differ.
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

    /// The next piece of the open file; an empty one is the end.
    func next() throws(WorkbookError) -> [UInt8] {
        var count: Int32 = 0
        let piece = unsafe [UInt8](unsafeUninitializedCapacity: Self.pieceSize) { buffer, initialized in
            count = unsafe unzReadCurrentFile(archive, buffer.baseAddress, UInt32(buffer.count))
            initialized = max(0, Int(count))
        }
        // Closing a file at its end compares the checksum.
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
