/// Parses `sharedStrings.xml`, the table of strings that cells refer to by index. A list of a million passengers has
/// millions of strings, so they are kept in a ``Spool``.
final class SharedStringsPart: XMLPart {
    private let texts = Spool()
    /// The end offset of each string in ``texts``, as eight little-endian bytes.
    private let ends = Spool()
    /// The indices of the strings that are wholly or partly struck through.
    private(set) var struck: Set<Int> = []

    /// The string at a zero-based index; empty if the index is out of range.
    func text(_ index: Int) throws(WorkbookError) -> String {
        guard (0..<ends.count / 8).contains(index) else { return "" }
        let offsets = try ends.read(max(0, index * 8 - 8)..<index * 8 + 8)
        let end = Self.number(offsets.suffix(8))
        let start = index == 0 ? 0 : Self.number(offsets.prefix(8))
        return String(decoding: try texts.read(start..<end), as: UTF8.self)
    }

    override func start(_ name: String, _ attributes: XMLAttributes) throws(WorkbookError) {
        if name == "strike", attributes.isOn { struck.insert(ends.count / 8) }
    }

    override func end(_ name: String) throws(WorkbookError) {
        guard name == "si" else { return }
        try texts.append(Array(takeText().withoutEscapes.utf8))
        let end = texts.count
        try ends.append((0..<8).map { UInt8(truncatingIfNeeded: end >> ($0 * 8)) })
    }

    private static func number(_ bytes: ArraySlice<UInt8>) -> Int {
        bytes.reversed().reduce(0) { $0 << 8 | Int($1) }
    }
}
