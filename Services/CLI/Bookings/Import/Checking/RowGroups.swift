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
    private var last: Key?
    /// Rows whose cells can't be told apart, the group that they seem to name, and the groups around them.
    private var unreadable: [(place: RowPlace, named: Key?, around: [Key])] = []
    /// How many of ``unreadable`` know the row below them.
    private var placed = 0

    /// - Returns: the item if it belongs to no group; nil if ``finish()`` returns it.
    mutating func add(_ record: ImportRecord, _ item: ImportItem) -> ImportItem? {
        let name = record.values.text(.groupID).cleaned
        let key = name.isEmpty ? nil : Key(sheet: record.place.sheet, name: name.lowercased())
        switch record.verdict {
        case .leftOut, .aside: return item
        case .unreadable:
            unreadable.append((record.place, key, [last].compactMap(\.self)))
            return item
        case .taken, .problem: break
        }
        last = key
        for index in placed..<unreadable.count { unreadable[index].around += [key].compactMap(\.self) }
        placed = unreadable.count
        guard let key else { return item }
        if case .repeated = item { return item }
        if members[key] == nil { order.append(key) }
        members[key, default: []].append((record, item))
        return nil
    }

    /// The items of all groups, one group after the other.
    func finish() -> [ImportItem] {
        var doubted: [Key: RowPlace] = [:]
        for row in unreadable {
            let named = row.named.flatMap { members[$0] == nil ? nil : [$0] }
            for key in named ?? row.around { doubted[key] = row.place }
        }
        return order.flatMap { items(of: members[$0] ?? [], besideUnreadable: doubted[$0]) }
    }

    private func items(of members: [Member], besideUnreadable unreadable: RowPlace?) -> [ImportItem] {
        let name = members[0].record.values.text(.groupID).cleaned
        let obstacle = Self.obstacle(in: members)
        return members.map { record, item in
            guard case .row(var row) = item else { return item }
            if let unreadable {
                var withheld = record
                withheld.verdict = .problem(
                    "\(unreadable.shown) can't be read, and may belong to its group \(name.shown)")
                return .withheld(withheld)
            }
            if let obstacle {
                return .problem(record, "its group \(name.shown) is booked only as a whole, and \(obstacle)")
            }
            row.groupID = name
            return .row(row)
        }
    }

    private static func obstacle(in members: [Member]) -> String? {
        for (record, item) in members {
            switch item {
            case .row, .repeated: continue
            case .duplicate: return "\(record.place.shown) is equal to another row: remove it, or add --doubles"
            case .problem, .withheld: return "\(record.place.shown) has a problem"
            }
        }
        let most = BookingGroup.sizes.upperBound
        return members.count > most
            ? "the group has \(members.count) rows, but the limit is \(most): split the group" : nil
    }
}
