import CarameloContract

/// Collects the rows of each group for `--groups`. They need not be adjacent in their sheet. If one row of a group has
/// a problem, no row of that group is sent.
struct RowGroups {
    private struct Key: Hashable {
        let sheet: String?
        let name: String
    }

    private typealias Member = (record: ImportRecord, item: ImportItem)

    private var order: [Key] = []
    private var members: [Key: [Member]] = [:]
    /// The group of the last readable row.
    private var lastGroup: Key?
    /// The rows that could not be split into cells. Such a row blocks the group that it seems to name or, if there is
    /// no such group, the groups of the rows directly above and below it.
    private var unreadable: [(location: RowLocation, named: Key?, around: [Key])] = []
    /// The number of entries of ``unreadable`` whose `around` already includes the group of the following row.
    private var unreadableWithNextGroup = 0

    /// - Returns: the item if it is not part of a group; nil if it is kept until ``finish()``.
    mutating func add(_ record: ImportRecord, _ item: ImportItem) -> ImportItem? {
        let name = record.values.text(.groupID).cleaned
        let key = name.isEmpty ? nil : Key(sheet: record.location.sheet, name: name.lowercased())
        switch record.disposition {
        case .leftOut, .notARow: return item
        case .unreadable:
            unreadable.append((record.location, key, [lastGroup].compactMap(\.self)))
            return item
        case .accepted, .problem: break
        }
        lastGroup = key
        for index in unreadableWithNextGroup..<unreadable.count { unreadable[index].around += [key].compactMap(\.self) }
        unreadableWithNextGroup = unreadable.count
        guard let key else { return item }
        if case .repeated = item { return item }
        if members[key] == nil { order.append(key) }
        members[key, default: []].append((record, item))
        return nil
    }

    /// Returns the items of all groups, group by group.
    func finish() -> [ImportItem] {
        var unreadableMembers: [Key: RowLocation] = [:]
        for row in unreadable {
            let named = row.named.flatMap { members[$0] == nil ? nil : [$0] }
            for key in named ?? row.around { unreadableMembers[key] = row.location }
        }
        return order.flatMap { items(of: members[$0] ?? [], besideUnreadable: unreadableMembers[$0]) }
    }

    private func items(of members: [Member], besideUnreadable unreadable: RowLocation?) -> [ImportItem] {
        let name = members[0].record.values.text(.groupID).cleaned
        let groupProblem = Self.groupProblem(in: members)
        return members.map { record, item in
            guard case .row(var row) = item else { return item }
            if let unreadable {
                var excluded = record
                excluded.disposition = .problem(
                    "\(unreadable.shown) can't be read, and may belong to its group \(name.shown)")
                return .excluded(excluded)
            }
            if let groupProblem {
                return .problem(record, "its group \(name.shown) is booked only as a whole, and \(groupProblem)")
            }
            row.groupID = name
            return .row(row)
        }
    }

    /// Returns the reason why the group can't be booked; nil if it can.
    private static func groupProblem(in members: [Member]) -> String? {
        for (record, item) in members {
            switch item {
            case .row, .repeated: continue
            case .duplicate: return "\(record.location.shown) is equal to another row: remove it, or add --doubles"
            case .problem, .excluded: return "\(record.location.shown) has a problem"
            }
        }
        let maxSize = BookingGroup.sizes.upperBound
        return members.count > maxSize
            ? "the group has \(members.count) rows, but the limit is \(maxSize): split the group" : nil
    }
}
