import CarameloContract

/// Turns JSON objects into rows. A member of an inner object is a column such as `passenger.name`.
struct JSONTable {
    private typealias Member = (name: String, value: JSON.Value)

    private static let maxColumns = 1_000
    private static let maxDepth = 3

    private(set) var names: [String] = []
    private(set) var notes: [String] = []
    private var columns: [String: Int] = [:]
    private let rules: ListRules
    /// A cache of the field that each key denotes.
    private var fields: [String: ImportField?] = [:]

    init(_ rules: ListRules) { self.rules = rules }

    mutating func row(_ object: JSON.Object, line: Int) -> TableRow {
        var row = TableRow(line: line, cells: [])
        for member in Self.members(of: object) { add(member, to: &row) }
        return row
    }

    /// Returns the rows of the arrays in a wrapper object such as `{"data": […]}`; nil if the object is itself a row.
    ///
    /// The wrapper's strings, such as a flight id, are added to each row. Its numbers are ignored, because they are
    /// usually counts or totals.
    mutating func rows(wrappedIn object: JSON.Object, _ text: JSONObjects.Text) -> [TableRow]? {
        guard text.bytes.contains(UInt8(ascii: "[")) else { return nil }
        let members = Self.members(of: object)
        let ownFields = fieldCount(members)
        let lists = members.filter { member in
            guard let first = member.value.array?.first?.object else { return false }
            return fieldCount(Self.members(of: first)) > max(1, ownFields - 1)
        }
        guard !lists.isEmpty, !isRow(members) else { return nil }
        let around = members.filter { $0.value.string != nil }
        recordNotes(lists, leftOut: members.filter { member in !(lists + around).contains { $0.name == member.name } })
        var rows: [TableRow] = []
        var lines = LineCounter(text)
        for list in lists {
            for element in list.value.array ?? [] {
                var row = row(element, line: lines.line(at: element.spelling.startIndex), around: around)
                // With several arrays, the key acts as a status, which distinguishes `passengers` from `cancelled`.
                if lists.count > 1 { set("list status", to: list.name, in: &row) }
                rows.append(row)
            }
        }
        return rows
    }

    private mutating func row(_ element: JSON.Value, line: Int, around: [Member]) -> TableRow {
        guard let object = element.object else {
            return TableRow(line: line, cells: [], problem: "the value is not a JSON object")
        }
        var row = row(object, line: line)
        for (name, value) in around { add((object[name] == nil ? name : "outer." + name, value), to: &row) }
        return row
    }

    private mutating func recordNotes(_ lists: [Member], leftOut: [Member]) {
        guard notes.isEmpty else { return }
        notes.append("the rows are read from \(lists.map(\.name).listed)")
        if !leftOut.isEmpty { notes.append("ignored keys: \(leftOut.map(\.name).listed)") }
    }

    private mutating func field(_ name: String) -> ImportField? {
        if let known = fields[name] { return known }
        let field = rules.likelyRole(of: Heading(name, at: -1))?.field
        if fields.count < Self.maxColumns { fields.updateValue(field, forKey: name) }
        return field
    }

    private mutating func fieldCount(_ members: [Member]) -> Int {
        Set(members.filter { !$0.value.isContainer }.compactMap { field($0.name) }).count
    }

    /// Whether the members have all the fields of a row.
    private mutating func isRow(_ members: [Member]) -> Bool {
        rules.missing(besides: Set(members.filter { !$0.value.isContainer }.compactMap { field($0.name) })).isEmpty
    }

    private static func members(of object: JSON.Object, prefix: String = "", depth: Int = 1) -> [Member] {
        object.names.flatMap { name -> [Member] in
            guard let value = object[name], !value.isNull else { return [] }
            guard depth < maxDepth, let inner = value.object else { return [(prefix + name, value)] }
            return members(of: inner, prefix: prefix + name + ".", depth: depth + 1)
        }
    }

    private mutating func add(_ member: Member, to row: inout TableRow) {
        let value = member.value
        if let text = value.string { return set(member.name, to: text, in: &row) }
        let spelling = String(decoding: value.spelling, as: UTF8.self)
        if spelling == "[]" { return }
        if let number = value.integer, !spelling.contains(".") {
            return set(member.name, to: String(number), as: .integer, in: &row)
        }
        let isNumber = !value.isContainer && Double(spelling) != nil
        set(member.name, to: spelling, as: value.bool != nil ? .flag : isNumber ? .decimal : .list, in: &row)
    }

    private mutating func set(
        _ name: String, to text: String, as literal: TableRow.Literal? = nil, in row: inout TableRow
    ) {
        if columns[name] == nil, names.count < Self.maxColumns {
            columns[name] = names.count
            names.append(name)
        }
        guard let column = columns[name] else {
            row.problem = "the file has more than \(Self.maxColumns) different keys"
            return
        }
        while row.cells.count <= column { row.cells.append("") }
        row.cells[column] = text
        row.literals[column] = literal
    }
}

/// Converts byte offsets in a text to line numbers. The offsets must be requested in ascending order.
struct LineCounter {
    private let bytes: [UInt8]
    private var offset = 0
    private var line: Int

    init(_ text: JSONObjects.Text) {
        bytes = text.bytes
        line = text.line
    }

    mutating func line(at next: Int) -> Int {
        guard (offset...bytes.count).contains(next) else { return line }
        line += bytes[offset..<next].count { $0 == UInt8(ascii: "\n") }
        offset = next
        return line
    }
}
