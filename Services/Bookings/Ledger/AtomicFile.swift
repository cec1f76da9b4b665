import ArgumentParser
import CarameloCommandLine
import Glibc

/// A file that gets its name only when it is complete. Until then, an earlier file of that name is unchanged.
///
/// The content goes to `NAME.XXXXXX.partial` in the same folder. That file is removed unless ``commit()`` succeeds, and
/// remains only if a signal ends the program. A named pipe or a device is written directly.
final class AtomicFile {
    /// As the user has typed it.
    let path: String
    /// The path without symbolic links, so that a link is followed and not replaced.
    private let target: String
    private var partialPath: String?
    private let descriptor: Int32

    /// - Throws: the exit status if the file cannot be written.
    init(_ path: String) throws(ExitCode) {
        let resolved = realpath(path, nil)
        defer { free(resolved) }
        self.path = path
        target = resolved.map { String(cString: $0) } ?? path

        var existing = stat()
        let exists = stat(target, &existing) == 0
        if exists, existing.st_mode & S_IFMT != S_IFREG {
            descriptor = open(target, O_WRONLY | O_CLOEXEC)
            if descriptor < 0 { throw Self.failure(path) }
            return
        }
        if exists, access(target, W_OK) != 0 { throw Self.failure(path) }
        let partialPath = "\(target).\(String(UInt32.random(in: 0x100000...0xffffff), radix: 16)).partial"
        descriptor = open(partialPath, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, exists ? 0o600 : 0o666)
        if descriptor < 0 { throw Self.failure(path) }
        self.partialPath = partialPath
        if exists { fchmod(descriptor, existing.st_mode & 0o777) }
    }

    deinit {
        if descriptor >= 0 { close(descriptor) }
        discard()
    }

    func write(_ bytes: [UInt8]) throws(ExitCode) {
        var rest = bytes[...]
        while !rest.isEmpty {
            let count = rest.withUnsafeBytes { Glibc.write(descriptor, $0.baseAddress, $0.count) }
            if count < 0, errno == EINTR { continue }
            if count <= 0 { throw Self.failure(path) }
            rest = rest.dropFirst(count)
        }
    }

    /// Gives the file its name.
    func commit() throws(ExitCode) {
        guard let partialPath else { return }
        guard fsync(descriptor) == 0, rename(partialPath, target) == 0 else { throw Self.failure(path) }
        self.partialPath = nil
    }

    func discard() {
        if let partialPath { unlink(partialPath) }
    }

    private static func failure(_ path: String) -> ExitCode {
        let reason = String(cString: strerror(errno))
        Output.error.line("bookings: --output \(path.printable): \(reason)")
        return ExitCode(73)
    }
}
