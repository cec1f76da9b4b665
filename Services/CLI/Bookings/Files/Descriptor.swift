import Glibc

/// Owns a file descriptor, and closes it on deinitialization. A method that fails leaves the reason in `errno`.
final class Descriptor {
    let number: Int32

    init?(_ path: String, flags: Int32, mode: mode_t = 0o666) {
        let number = open(path, flags | O_CLOEXEC, mode)
        guard number >= 0 else { return nil }
        self.number = number
    }

    deinit { close(number) }

    func write(_ bytes: ArraySlice<UInt8>) -> Bool {
        var rest = bytes
        while !rest.isEmpty {
            let count = rest.withUnsafeBytes { Glibc.write(number, $0.baseAddress, $0.count) }
            if count < 0, errno == EINTR { continue }
            if count <= 0 { return false }
            rest = rest.dropFirst(count)
        }
        return true
    }

    /// The whole content of a regular file.
    func content() -> [UInt8]? {
        var content: [UInt8] = []
        var piece = [UInt8](repeating: 0, count: 1 << 16)
        while true {
            let count = pread(number, &piece, piece.count, content.count)
            if count <= 0 { return count == 0 ? content : nil }
            content += piece[..<count]
        }
    }

    /// Replaces the content of a regular file in place. The bytes beyond the earlier size are written first, so that a
    /// full disk leaves the file unchanged. A later failure leaves the file empty.
    func overwrite(with content: [UInt8]) -> Bool {
        let earlierSize = lseek(number, 0, SEEK_END)
        guard earlierSize >= 0 else { return false }
        guard write(content.dropFirst(earlierSize)), fsync(number) == 0 else {
            ftruncate(number, earlierSize)
            return false
        }
        guard lseek(number, 0, SEEK_SET) == 0, write(content.prefix(earlierSize)),
            ftruncate(number, content.count) == 0, fsync(number) == 0
        else {
            ftruncate(number, 0)
            return false
        }
        return true
    }
}
