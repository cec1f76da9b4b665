import Glibc

extension [UInt8] {
    /// Returns the index that follows the first occurrence of `bytes` at or after `start`.
    ///
    /// This search runs for every outcome, on the same CPUs as the measured services. The standard library's
    /// `firstRange(of:)` is far slower.
    func index(following bytes: [UInt8], from start: Int = 0) -> Int? {
        withUnsafeBytes { all -> Int? in
            guard let base = all.baseAddress, let first = bytes.first else { return nil }
            var next = start
            while all.count - next >= bytes.count, let found = memchr(base + next, Int32(first), all.count - next) {
                let index = base.distance(to: UnsafeRawPointer(found))
                guard all.count - index >= bytes.count else { return nil }
                if memcmp(found, bytes, bytes.count) == 0 { return index + bytes.count }
                next = index + 1
            }
            return nil
        }
    }
}
