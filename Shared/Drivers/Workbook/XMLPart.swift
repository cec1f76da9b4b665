import CarameloCWorkbook
import Glibc

/// A streaming parser for one XML file (a *part*) of a workbook. Subclasses override `start` and `end` to extract the
/// data that they need.
///
/// Document type declarations are refused: no spreadsheet writes them, and their entities can expand to any size.
class XMLPart {
    /// Longer texts are truncated. No field of a booking is that long.
    private static let maxTextSize = 64 * 1024

    /// Nil after ``read(from:upTo:)``, so that a workbook holds the memory of only the parts that it is still reading.
    private var parser: ExpatParser?
    private let name: String
    private var failure: WorkbookError?
    private var isInText = false
    /// Whether the parser is inside the phonetic annotation of an East Asian string, which is not part of the text.
    private var isPhonetic = false
    /// Whether the current cell has an inline string. A `v` element after such a string is ignored.
    private var hasInlineText = false
    /// The text of `t` and `v` elements since the last ``takeText()``.
    private var text: [UInt8] = []
    /// Set by a subclass when the rest of the part need not be parsed.
    final var isDone = false

    init(_ name: String) throws(WorkbookError) {
        guard let parser = ExpatParser() else { throw WorkbookError("out of memory", isLocal: true) }
        self.parser = parser
        self.name = name
        unsafe XML_SetUserData(parser.handle, Unmanaged.passUnretained(self).toOpaque())
        unsafe XML_SetElementHandler(
            parser.handle,
            { context, name, attributes in
                guard let name = unsafe name, let attributes = unsafe attributes else { return }
                let element = unsafe XMLAttributes.local(name)
                unsafe XMLPart.of(context)?.begin(element, XMLAttributes(list: attributes))
            },
            { context, name in
                guard let name = unsafe name else { return }
                unsafe XMLPart.of(context)?.finish(XMLAttributes.local(name))
            })
        unsafe XML_SetCharacterDataHandler(parser.handle) { context, text, count in
            unsafe XMLPart.of(context)?.add(UnsafeRawBufferPointer(start: text, count: Int(count)))
        }
        unsafe XML_SetStartDoctypeDeclHandler(parser.handle) { context, _, _, _, _ in
            guard let part = unsafe XMLPart.of(context) else { return }
            part.stop(WorkbookError("its part \(part.name) has a document type declaration, which is not allowed"))
        }
    }

    /// Called at the start tag of each element.
    func start(_ name: String, _ attributes: XMLAttributes) throws(WorkbookError) {}
    /// Called at the end tag of each element.
    func end(_ name: String) throws(WorkbookError) {}

    /// Parses the next chunk. An empty chunk marks the end of the part.
    final func read(_ piece: [UInt8]) throws(WorkbookError) {
        let isParsed = parser?.parse(piece) ?? false
        if let failure { throw failure }
        if !isParsed { throw .damaged(name) }
    }

    /// Parses the part until its end or until `isDone` is set. Does nothing if the archive lacks the part.
    /// - Parameter limit: the part's maximum uncompressed size in bytes.
    final func read(from archive: ZipArchive, upTo limit: Int = 16 << 20) throws(WorkbookError) {
        defer { parser = nil }
        guard try archive.open(name) else { return }
        var size = 0
        repeat {
            let piece = try archive.next()
            size += piece.count
            if size > limit { throw WorkbookError("its part \(name) is too large") }
            try read(piece)
            if piece.isEmpty { return }
        } while !isDone
    }

    /// Returns the collected text and clears it.
    final func takeText() -> String {
        defer { text.removeAll(keepingCapacity: true) }
        return String(decoding: text, as: UTF8.self)
    }

    private func begin(_ name: String, _ attributes: XMLAttributes) {
        if name == "rPh" { isPhonetic = true }
        if name == "c" || name == "is" { hasInlineText = name == "is" }
        let isValue = name == "v" && !hasInlineText
        if name == "t" || isValue { isInText = !isPhonetic }
        do throws(WorkbookError) { try start(name, attributes) } catch { stop(error) }
    }

    private func finish(_ name: String) {
        if name == "rPh" { isPhonetic = false }
        if name == "t" || name == "v" { isInText = false }
        do throws(WorkbookError) { try end(name) } catch { stop(error) }
    }

    private func add(_ bytes: UnsafeRawBufferPointer) {
        if isInText, text.count + bytes.count <= Self.maxTextSize { unsafe text.append(contentsOf: bytes) }
    }

    /// Stops the parser and stores the error for ``read(_:)`` to throw, because an error cannot propagate through
    /// Expat.
    private func stop(_ error: WorkbookError) {
        failure = failure ?? error
        unsafe XML_StopParser(parser?.handle, 0)
    }

    private static func of(_ context: UnsafeMutableRawPointer?) -> XMLPart? {
        unsafe context.map { unsafe Unmanaged<XMLPart>.fromOpaque($0).takeUnretainedValue() }
    }
}

/// The attributes of a start tag. They are valid only during the call that receives them.
@safe struct XMLAttributes {
    private let list: UnsafeMutablePointer<UnsafePointer<CChar>?>

    init(list: UnsafeMutablePointer<UnsafePointer<CChar>?>) { unsafe self.list = list }

    /// The value of an attribute in any namespace.
    subscript(name: String) -> String? {
        var index = 0
        while let key = unsafe list[index], let value = unsafe list[index + 1] {
            if unsafe Self.local(key) == name { return unsafe String(cString: value) }
            index += 2
        }
        return nil
    }

    /// Strips the namespace prefix from a name, because some programs write `x:row` instead of `row`.
    static func local(_ name: UnsafePointer<CChar>) -> String {
        unsafe String(cString: strchr(name, 0x3A).map { unsafe UnsafePointer($0) + 1 } ?? name)
    }
}
