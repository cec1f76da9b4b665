/// Parses `workbook.xml`, which lists the sheets.
final class ContentsPart: XMLPart {
    struct Sheet {
        let name: String
        let relationship: String
        let isVisible: Bool
    }

    private(set) var sheets: [Sheet] = []
    /// Whether dates are counted from 1904, as in old versions of Excel for the Mac.
    private(set) var countsFrom1904 = false

    override func start(_ name: String, _ attributes: XMLAttributes) throws(WorkbookError) {
        switch name {
        // A second `workbookPr` element, in an extension at the end of the file, must not reset the value.
        case "workbookPr": if let value = attributes["date1904"] { countsFrom1904 = ["1", "true"].contains(value) }
        case "sheet":
            guard let name = attributes["name"], let id = attributes["id"] else { return }
            sheets.append(
                Sheet(name: name, relationship: id, isVisible: (attributes["state"] ?? "visible") == "visible"))
        default: break
        }
    }
}

/// Parses a `.rels` file, which lists the paths of the parts that another part refers to.
final class Relationships: XMLPart {
    private var targets: [(id: String, type: String, target: String)] = []
    private let folder: String

    /// - Parameter folder: the folder to which the listed paths are relative.
    init(_ path: String, folder: String = "") throws(WorkbookError) {
        self.folder = folder
        try super.init(path)
    }

    /// Creates a parser for the `.rels` file of the given part.
    convenience init(of part: String) throws(WorkbookError) {
        let end = part.lastIndex(of: "/").map { part.index(after: $0) } ?? part.startIndex
        try self.init("\(part[..<end])_rels/\(part[end...]).rels", folder: String(part[..<end]))
    }

    func target(_ id: String) -> String? { targets.first { $0.id == id }?.target }

    /// The path of the first relationship of a type. Only the suffix of the type's URI is compared, because the prefix
    /// differs in Strict Open XML.
    func first(ofType ending: String) -> String? { targets.first { $0.type.hasSuffix(ending) }?.target }

    override func start(_ name: String, _ attributes: XMLAttributes) throws(WorkbookError) {
        guard name == "Relationship", let id = attributes["Id"], let type = attributes["Type"],
            let target = attributes["Target"]
        else { return }
        targets.append((id, type, target.hasPrefix("/") ? String(target.dropFirst()) : folder + target))
    }
}
