import ArgumentParser
import CarameloCommandLine
import CarameloLanguages
import Glibc

/// A file that changes only when its new content is complete.
///
/// The content is written to `NAME.XXXXXX.partial` in the same folder, which ``commit()`` renames. That file is removed
/// after a failure, and remains only if a signal ends the program.
///
/// An existing file is overwritten instead if it cannot be replaced (a read-only folder, a mounted file), or would lose
/// its owner or hard links. The content then waits in memory. A named pipe or a device is written directly.
final class AtomicFile {
    private enum Method {
        case direct(Descriptor)
        case rename(Descriptor, partialPath: String, earlier: Descriptor?)
        case overwrite(Descriptor)
    }

    /// The path as the user has typed it, for messages.
    let path: String
    /// The path without symbolic links, so that a link is followed and not replaced.
    private let target: String
    private let method: Method
    private var pendingContent: [UInt8] = []

    /// - Throws: the exit status if the file cannot be written.
    init(_ path: String) throws(ExitCode) {
        let isNew = access(path, F_OK) != 0 && errno == ENOENT
        var link = stat()
        var earlier: Descriptor?
        if lstat(path, &link) == 0 {
            guard let file = Descriptor(path, flags: O_WRONLY | O_CREAT) else { throw Self.failure(path) }
            earlier = file
        }
        let resolved = realpath(path, nil)
        defer { free(resolved) }
        self.path = path
        target = resolved.map { String(cString: $0) } ?? path
        if isNew, earlier != nil {
            // The target of a dangling link was created only to resolve its path.
            unlink(target)
            earlier = nil
        }
        guard let method = Self.method(for: target, earlier: earlier) else { throw Self.failure(path) }
        self.method = method
    }

    deinit { discard() }

    func write(_ bytes: [UInt8]) throws(ExitCode) {
        switch method {
        case .direct(let file), .rename(let file, _, _): if !file.write(bytes[...]) { throw Self.failure(path) }
        case .overwrite: pendingContent += bytes
        }
    }

    func commit() throws(ExitCode) {
        switch method {
        case .direct: return
        case .overwrite(let file): if !file.overwrite(with: pendingContent) { throw Self.failure(path) }
        case .rename(let file, let partialPath, let earlier):
            guard fsync(file.number) == 0 else { throw Self.failure(path) }
            if rename(partialPath, target) == 0 { return }
            // The rename fails if the existing file is a mount point, which can't be detected in advance. Overwrite the
            // file instead.
            guard let earlier, let content = file.content(), earlier.overwrite(with: content) else {
                throw Self.failure(path)
            }
        }
    }

    func discard() {
        if case .rename(_, let partialPath, _) = method { unlink(partialPath) }
    }

    /// Chooses how to write the file. Returns nil, with the reason in `errno`, if the file cannot be written.
    private static func method(for target: String, earlier: Descriptor?) -> Method? {
        let partialPath = "\(target).\(String(UInt32.random(in: 0x100000...0xffffff), radix: 16)).partial"
        let flags = O_RDWR | O_CREAT | O_EXCL
        guard let earlier else {
            return Descriptor(partialPath, flags: flags).map { .rename($0, partialPath: partialPath, earlier: nil) }
        }
        var status = stat()
        guard fstat(earlier.number, &status) == 0 else { return nil }
        guard status.st_mode & S_IFMT == S_IFREG else { return .direct(earlier) }
        guard status.st_nlink == 1, let partial = Descriptor(partialPath, flags: flags, mode: 0o600) else {
            return .overwrite(earlier)
        }
        guard fchown(partial.number, status.st_uid, status.st_gid) == 0 else {
            unlink(partialPath)
            return .overwrite(earlier)
        }
        fchmod(partial.number, status.st_mode & 0o777)
        return .rename(partial, partialPath: partialPath, earlier: earlier)
    }

    private static func failure(_ path: String) -> ExitCode {
        let reason = String(cString: strerror(errno))
        Output.error.line("bookings: --output \(path.printable): \(reason)")
        return ExitCode(73)
    }
}
