import Glibc

extension RandomAccessCollection<UInt8> {
    /// Whether the bytes contain a sequence of bytes. This overload replaces the standard library's generic search,
    /// which is not specialized, and is too slow for the bodies of all letters.
    func contains(_ part: [UInt8]) -> Bool {
        guard let first = part.first else { return true }
        let isFound = withContiguousStorageIfAvailable { bytes in
            guard var start = bytes.baseAddress.map(UnsafeRawPointer.init), bytes.count >= part.count else {
                return false
            }
            let end = start + (bytes.count - part.count + 1)
            while let match = memchr(start, Int32(first), end - start) {
                if memcmp(match, part, part.count) == 0 { return true }
                start = UnsafeRawPointer(match) + 1
            }
            return false
        }
        return isFound ?? Array(self).contains(part)
    }
}
