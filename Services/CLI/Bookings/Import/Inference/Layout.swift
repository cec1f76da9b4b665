/// Assigns a role to each column of a table. The sources are, in order of precedence: `--columns`, exactly known
/// headings, the words of other headings, and contact headings.
struct Layout: Sendable {
    struct Column: Sendable {
        let heading: Heading
        let profile: ColumnProfile
        /// Nil if no role was inferred. A column that the user has chosen to ignore has the role `ignored` instead.
        var role: ColumnRole?
        /// Whether the role was not inferred: `--columns` has set it, or the column is a result column of a report
        /// file.
        var isMapped = false
        /// Whether the column is understood but not needed, such as a surname beside the full name, or a region.
        var isRedundant = false

        var index: Int { heading.column }
        var isUnassigned: Bool { role == nil && !isRedundant }
        var hasContent: Bool { profile.filled > 0 || !heading.text.isEmpty }
    }

    let table: TableProfile
    let rules: ListRules
    private(set) var columns: [Column]
    /// Whether the table is the report of an earlier import.
    let isReport: Bool

    init(_ table: TableProfile, _ rules: ListRules) {
        self.table = table
        self.rules = rules
        let names = table.header.names
        isReport = ImportReportFile.columns.allSatisfy(names.contains)
        columns = (0..<table.width).map { index in
            Column(heading: Heading(index < names.count ? names[index] : "", at: index), profile: table[index])
        }
        applyOptions()
        applyExactHeadings()
        applyStatedHeadings()
        applyContactHeadings()
    }

    /// The columns of a field, by rank.
    func columns(of field: ImportField) -> [Column] {
        columns.filter { $0.role?.field == field }.sorted { $0.role?.rank ?? 0 < $1.role?.rank ?? 0 }
    }

    func has(_ field: ImportField) -> Bool { columns.contains { $0.role?.field == field } }

    /// The required fields that have no column.
    var missing: [[ImportField]] { rules.missing(besides: Set(columns.compactMap { $0.role?.field })) }

    /// Whether `--columns` maps a column to the field. No other column is then inferred for that field.
    func isMapped(_ field: ImportField) -> Bool { columns.contains { $0.isMapped && $0.role?.field == field } }

    private mutating func applyOptions() {
        for (index, column) in columns.enumerated() {
            let isOfReport = isReport && ImportReportFile.columns.contains(column.heading.text)
            columns[index].role = rules.mappedRole(of: column.heading) ?? (isOfReport ? .ignored : nil)
            columns[index].isMapped = columns[index].role != nil
        }
    }

    private mutating func applyExactHeadings() {
        var found: [(index: Int, role: ColumnRole)] = []
        for column in columns where column.isUnassigned {
            guard let role = column.heading.exactRole, let field = role.field, rules.supports(role), !isMapped(field)
            else { continue }
            found.append((column.index, role))
        }
        for (index, role) in found where isPreferred(index, among: found.filter { $0.role == role }.map(\.index), role)
        {
            columns[index].role = role
        }
        // If there is a column with the full name, the columns with parts of the name are not used.
        guard let full = columns(of: .passengerName).first, full.role?.rank == 0 else { return }
        for part in columns(of: .passengerName) where part.role?.rank != 0 {
            columns[part.index].role = nil
            columns[part.index].isRedundant = isContained(part, in: [full])
        }
    }

    /// Whether to use this column among several columns with the same role. The contract's field name takes precedence.
    private func isPreferred(_ index: Int, among candidates: [Int], _ role: ColumnRole) -> Bool {
        let exact = candidates.filter { columns[$0].heading.start == role.name.folded }
        // In JSON, different rows may spell the same key differently, so all spellings are used.
        if table.header.isJSON, exact.contains(index) { return true }
        return candidates == [index] || exact == [index]
    }

    /// Assigns the role that a heading's words imply, if the values fit and no other column has that role.
    private mutating func applyStatedHeadings() {
        var found: [(column: Column, role: ColumnRole)] = []
        for column in columns where column.isUnassigned && column.heading.exactRole.map(rules.supports) != true {
            if isRegion(column) { columns[column.index].isRedundant = true }
            guard columns[column.index].isUnassigned, let role = statedRole(of: column) else { continue }
            found.append((column, role))
        }
        // A column about the passenger takes precedence over a column about the customer.
        let ofPassengers = Set(found.filter { !$0.column.heading.has(.customer, .buyer) }.compactMap(\.role.field))
        found.removeAll { $0.column.heading.has(.customer, .buyer) && $0.role.field.map(ofPassengers.contains) == true }
        for (column, role) in found.sorted(by: { $0.role.rank < $1.role.rank }) {
            guard let field = role.field else {
                columns[column.index].role = role
                continue
            }
            let assigned = columns(of: field)
            if field == .passengerName, isContained(column, in: assigned) {
                columns[column.index].isRedundant = true
            } else if found.count(where: { $0.role == role }) == 1, !isMapped(field), adds(column, role, to: assigned) {
                columns[column.index].role = role
            }
        }
    }

    /// Assigns the first non-empty column for each contact field, unless there is evidence that the column has another
    /// role.
    private mutating func applyContactHeadings() {
        for column in columns where column.isUnassigned && column.profile.filled > 0 {
            guard let field = column.heading.contactField, rules.fields.contains(field), !has(field),
                evidence(about: column, flights: []) == nil
            else { continue }
            columns[column.index].role = .field(field)
        }
    }

    private func statedRole(of column: Column) -> ColumnRole? {
        let profile = column.profile
        guard var role = column.heading.statedRole, rules.supports(role) else { return nil }
        // A column `Pasajeros` may contain either a count or names.
        if role == .quantity, !profile.fits(role), column.heading.terms == [.many], !has(.passengerName),
            profile.mostly({ $0.words.count > 1 })
        {
            role = .field(.passengerName)
        }
        let isEmptyFieldColumn = profile.filled == 0 && role.field != nil && role.field != .email
        return profile.fits(role) || isEmptyFieldColumn ? role : nil
    }

    /// Whether a field needs this column: either the field has no column yet, or the column is a further part of the
    /// name.
    private func adds(_ column: Column, _ role: ColumnRole, to assigned: [Column]) -> Bool {
        if assigned.isEmpty { return true }
        let isCustomers = column.heading.has(.customer) && !assigned.contains { $0.heading.has(.customer) }
        return role.field == .passengerName && role.rank > 0 && !isCustomers
            && !assigned.contains { [0, role.rank].contains($0.role?.rank) }
    }

    /// Whether the words of column `part` also occur in the columns `whole`, in most of the sample rows.
    func isContained(_ part: Column, in whole: [Column]) -> Bool {
        let rows = table.samples.filter { !$0[part.index].isEmpty }
        let contained = rows.count { row in
            Set(row[part.index].words).isSubset(of: whole.flatMap { row[$0.index].words })
        }
        return !whole.isEmpty && (rows.isEmpty ? part.profile.filled == 0 : contained * 2 > rows.count)
    }

    private func isRegion(_ column: Column) -> Bool {
        guard column.heading.has(.state), !column.heading.has(.sale, .payment, .many, .request) else { return false }
        let near = columns[max(0, column.index - 1)...min(columns.count - 1, column.index + 1)]
        let isInAddress = near.contains { $0.heading.has(.address) && !$0.heading.has(.email, .destination) }
        return column.profile.hasRegions(isInAddress: isInAddress || column.heading.isAboutOthers)
    }
}
