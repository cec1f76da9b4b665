/// `workbook.xml`: the list of sheets.
final class ContentsPart: XMLPart {
    struct Sheet {
        let name: String
        let relationship: String
        let isVisible: Bool
    }

    private(set) var sheets: [Sheet] = []
    /// Whether dates are counted from 1904 on, as in old versions for the Mac.
    private(set) var countsFrom1904 = false

    override func start(_ name: String, _ attributes: XMLAttributes) throws(WorkbookError) {
        switch name {
        // An extension at the end of the file has an element of the same name.
        case "workbookPr": if let value = attributes["date1904"] { countsFrom1904 = ["1", "true"].contains(value) }
        case "sheet":
            guard let name = attributes["name"], let id = attributes["id"] else { return }
            sheets.append(
                Sheet(name: name, relationship: id, isVisible: (attributes["state"] ?? "visible") == "visible"))
        default: break
        }
    }
}

/// A `.rels` file: the paths of the files that another one refers to.
final class Relationships: XMLPart {
    private var targets: [(id: String, type: String, target: String)] = []
    private let folder: String

    /// - Parameter folder: what the paths in it are relative to.
    init(_ path: String, folder: String = "") throws(WorkbookError) {
        self.folder = folder
        try super.init(path)
    }

    /// The file that belongs to another one.
    convenience init(of part: String) throws(WorkbookError) {
        let end = part.lastIndex(of: "/").map { part.index(after: $0) } ?? part.startIndex
        try self.init("\(part[..<end])_rels/\(part[end...]).rels", folder: String(part[..<end]))
    }

    func target(_ id: String) -> String? { targets.first { $0.id == id }?.target }

    /// The first path of a type. Only the type's end is compared, because its beginning differs in "strict" workbooks.
    func first(ofType ending: String) -> String? { targets.first { $0.type.hasSuffix(ending) }?.target }

    override func start(_ name: String, _ attributes: XMLAttributes) throws(WorkbookError) {
        guard name == "Relationship", let id = attributes["Id"], let type = attributes["Type"],
            let target = attributes["Target"]
        else { return }
        targets.append((id, type, target.hasPrefix("/") ? String(target.dropFirst()) : folder + target))
    }
}
