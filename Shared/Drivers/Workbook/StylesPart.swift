/// The number format and the font of a cell.
struct CellStyle {
    let code: FormatCode
    var isStruck = false
}

/// Parses `styles.xml` into the cell styles.
final class StylesPart: XMLPart {
    private(set) var styles: [CellStyle] = []
    /// The annotations that conditional formatting can add to a cell, by the index of the differential format.
    private(set) var conditionalAnnotations: [Int: TimeAnnotation] = [:]
    private var customFormats: [Int: FormatCode] = [:]
    private var struckFonts: [Bool] = []
    private var isInFonts = false
    private var isInStyles = false
    /// The number of differential formats so far. They follow the cell styles.
    private var differentialCount = 0

    override func start(_ name: String, _ attributes: XMLAttributes) throws(WorkbookError) {
        switch name {
        case "dxf": differentialCount += 1
        case "numFmt" where differentialCount > 0:
            let code = FormatCode(attributes["formatCode"] ?? "")
            let text = code.possibleAnnotation?.text ?? (code.format(of: 1).showsElapsedHours ? "[h]" : nil)
            conditionalAnnotations[differentialCount - 1] = text.map { TimeAnnotation(text: $0) }
        case "numFmt":
            guard let id = attributes["numFmtId"].flatMap({ Int($0) }) else { return }
            customFormats[id] = FormatCode(attributes["formatCode"] ?? "")
        case "fonts": isInFonts = true
        case "font" where isInFonts: struckFonts.append(false)
        case "strike" where isInFonts && !struckFonts.isEmpty: struckFonts[struckFonts.count - 1] = attributes.isOn
        case "cellXfs": isInStyles = true
        case "xf" where isInStyles:
            let id = attributes["numFmtId"].flatMap { Int($0) } ?? 0
            let font = attributes["fontId"].flatMap { Int($0) } ?? 0
            let isStruck = struckFonts.indices.contains(font) && struckFonts[font]
            styles.append(CellStyle(code: customFormats[id] ?? FormatCode(builtIn: id), isStruck: isStruck))
        default: break
        }
    }

    override func end(_ name: String) throws(WorkbookError) {
        if name == "fonts" { isInFonts = false }
        if name == "cellXfs" { isInStyles = false }
        if name == "dxfs" { isDone = true }
    }
}

extension XMLAttributes {
    /// Whether a Boolean property such as `<strike/>` is set, which is the case unless its `val` is `0` or `false`.
    var isOn: Bool { !["0", "false"].contains(self["val"]) }
}
