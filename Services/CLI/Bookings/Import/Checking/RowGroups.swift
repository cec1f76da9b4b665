import CarameloContract

/// Collects the rows of each group for `--groups`. They need not be adjacent in their sheet. The rows that have no
/// booking yet are sent together, or not at all if another row of the group has a problem.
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

    /// - Returns: whether the item is part of a group, and is kept until ``finish(deciding:)``.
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
        if members[key] == nil { order.append(key) }
        members[key, default: []].append((record, item))
        return true
    }

    /// Returns the items of each group.
    /// - Parameter decide: returns the final result for a provisional item.
    func finish(deciding decide: (ImportItem) -> ImportItem) -> [[ImportItem]] {
        var unreadableMembers: [Key: RowLocation] = [:]
        for row in unreadable {
            let named = row.named.flatMap { members[$0] == nil ? nil : [$0] }
            for key in named ?? row.around { unreadableMembers[key] = row.location }
        }
        return order.map { key in
            items(of: members[key, default: []].map { ($0, decide($1)) }, besideUnreadable: unreadableMembers[key])
        }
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
            case .row, .repeated, .leftOut, .unrequested: continue
            case .stored(let row, let booking)
            where booking.isActive && row.identity.ticket.differences(from: booking.ticket).isEmpty:
                continue
            case .duplicate, .similar: return "\(record.location.shown) may be a duplicate: remove it, or add --doubles"
            case .problem, .excluded, .stored, .foreign: return "\(record.location.shown) has a problem"
            }
        }
        let maxSize = BookingGroup.sizes.upperBound
        return members.count > maxSize
            ? "the group has \(members.count) rows, but the limit is \(maxSize): split the group" : nil
    }
}
