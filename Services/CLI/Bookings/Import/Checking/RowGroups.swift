import CarameloContract

/// Collects the rows of each group for `--groups`. They need not be adjacent in their sheet.
struct RowGroups {
    private struct Key: Hashable {
        let sheet: String?
        let name: String
    }

    private var order: [Key] = []
    private var groups: [Key: RowGroup] = [:]
    /// The group of the last readable row.
    private var lastGroup: Key?
    /// The rows that could not be split into cells. Such a row blocks the group that it seems to name or, if there is
    /// no such group, the groups of the rows directly above and below it.
    private var unreadable: [(location: RowLocation, named: Key?, around: [Key])] = []
    /// The number of entries of ``unreadable`` whose `around` already includes the group of the following row.
    private var unreadableWithNextGroup = 0

    /// - Returns: whether the item is part of a group, and is kept for ``takeGroup()``.
    mutating func keeps(_ record: ImportRecord, _ item: ImportItem) -> Bool {
        let name = record.values.text(.groupID).cleaned
        let key = name.isEmpty ? nil : Key(sheet: record.location.sheet, name: name.lowercased())
        switch record.disposition {
        case .leftOut, .notARow: return false
        case .unreadable:
            unreadable.append((record.location, key, [lastGroup].compactMap(\.self)))
            return false
        case .accepted, .problem: break
        }
        lastGroup = key
        for index in unreadableWithNextGroup..<unreadable.count { unreadable[index].around += [key].compactMap(\.self) }
        unreadableWithNextGroup = unreadable.count
        guard let key else { return false }
        if case .repeated = item { return false }
        if groups[key] == nil { order.append(key) }
        groups[key, default: RowGroup(name: name)].members.append((record, item))
        return true
    }

    /// Must be called at the end of the file, before the groups are taken.
    mutating func finish() {
        for row in unreadable {
            let named = row.named.flatMap { groups[$0] == nil ? nil : [$0] }
            for key in named ?? row.around { groups[key]?.unreadable = row.location }
        }
        order.reverse()
    }

    /// Removes and returns the next group, in the order of the file.
    mutating func takeGroup() -> RowGroup? { order.popLast().flatMap { groups.removeValue(forKey: $0) } }
}

/// The rows of one group. Those that have no booking yet are sent together, or not at all if another row has a problem.
struct RowGroup {
    let name: String
    var members: [(record: ImportRecord, item: ImportItem)] = []
    /// A line that can't be read, and may belong to the group.
    var unreadable: RowLocation?

    /// - Parameter decide: returns the final result for a provisional item.
    func items(deciding decide: (ImportItem) -> ImportItem) -> [ImportItem] {
        let members = members.map { (record: $0.record, item: decide($0.item)) }
        let problem = members.lazy.compactMap { Self.problem(of: $0.item, at: $0.record.location) }.first ?? sizeProblem
        return members.map { record, item in
            guard case .row = item else { return item.inGroup(name) }
            if let unreadable {
                var excluded = record
                excluded.disposition = .problem(
                    "\(unreadable.shown) can't be read, and may belong to its group \(name.shown)")
                return .excluded(excluded)
            }
            if let problem {
                return .problem(record, "its group \(name.shown) is booked only as a whole, and \(problem)")
            }
            return item.inGroup(name)
        }
    }

    /// Returns the reason why a member keeps the group from being booked; nil if it does not.
    private static func problem(of item: ImportItem, at location: RowLocation) -> String? {
        switch item {
        case .row, .repeated, .leftOut, .unrequested: nil
        case .stored(let row, let booking)
        where booking.isActive && row.identity.ticket.differences(from: booking.ticket).isEmpty:
            nil
        case .duplicate, .similar, .overlapping: "\(location.shown) may be a duplicate: remove it, or add --doubles"
        case .problem, .excluded, .stored, .reused, .foreign: "\(location.shown) has a problem"
        }
    }

    private var sizeProblem: String? {
        let limit = BookingGroup.sizes.upperBound
        return members.count > limit
            ? "the group has \(members.count) rows, but the limit is \(limit): split the group" : nil
    }
}

extension ImportItem {
    /// The item with its group's name, which the report file must keep.
    fileprivate func inGroup(_ name: String) -> ImportItem {
        func named(_ row: ImportRow) -> ImportRow {
            var row = row
            row.groupID = name
            return row
        }
        return switch self {
        case .row(let row): .row(named(row))
        case .duplicate(let row, let line): .duplicate(named(row), firstLine: line)
        case .stored(let row, let booking): .stored(named(row), booking)
        case .reused(let row, let booking): .reused(named(row), booking)
        case .overlapping(let row, let line): .overlapping(named(row), otherLine: line)
        case .foreign(let row): .foreign(named(row))
        case .similar(let row, let bookings): .similar(named(row), bookings)
        case .repeated, .problem, .excluded, .leftOut, .unrequested: self
        }
    }
}
