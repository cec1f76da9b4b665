/// Parses `styles.xml` into the format of each cell style.
final class StylesPart: XMLPart {
    private(set) var formats: [Workbook.Format] = []
    private var customFormats: [Int: Workbook.Format] = [:]
    private var struckFonts: [Bool] = []
    private var isInFonts = false
    private var isInStyles = false

    override func start(_ name: String, _ attributes: XMLAttributes) throws(WorkbookError) {
        switch name {
        case "numFmt":
            guard let id = attributes["numFmtId"].flatMap({ Int($0) }) else { return }
            customFormats[id] = Workbook.Format(code: attributes["formatCode"] ?? "")
        case "fonts": isInFonts = true
        case "font" where isInFonts: struckFonts.append(false)
        case "strike" where isInFonts && !struckFonts.isEmpty: struckFonts[struckFonts.count - 1] = attributes.isOn
        case "cellXfs": isInStyles = true
        case "xf" where isInStyles:
            let id = attributes["numFmtId"].flatMap { Int($0) } ?? 0
            let font = attributes["fontId"].flatMap { Int($0) } ?? 0
            var format = customFormats[id] ?? Workbook.Format(builtIn: id)
            format.isStruck = struckFonts.indices.contains(font) && struckFonts[font]
            formats.append(format)
        default: break
        }
    }

    override func end(_ name: String) throws(WorkbookError) {
        if name == "fonts" { isInFonts = false }
        if name == "cellXfs" { isDone = true }
    }
}

extension XMLAttributes {
    /// Whether a Boolean property such as `<strike/>` is set, which is the case unless its `val` is `0` or `false`.
    var isOn: Bool { !["0", "false"].contains(self["val"]) }
}
