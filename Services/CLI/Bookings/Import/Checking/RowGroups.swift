import CarameloContract

/// Gathers the rows of each group, wherever they stand in their sheet. A group is sent whole or not at all.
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
    /// Rows whose cells can't be told apart, the group that they seem to name, and the groups around them.
    private var unreadable: [(location: RowLocation, named: Key?, around: [Key])] = []
    /// How many of ``unreadable`` know the row below them.
    private var unreadableWithNextGroup = 0

    /// - Returns: the item if it belongs to no group; nil if ``finish()`` returns it.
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

    /// The items of all groups, one group after the other.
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
