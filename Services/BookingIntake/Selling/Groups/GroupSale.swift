import CarameloContract
import CarameloPostgres
import CarameloRuntime

/// The result of storing a `booking.group`.
enum GroupBooking: Sendable {
    /// The bookings are in their current state, and in the order of the requests.
    case stored([StoredBooking], isNew: Bool)
    /// Another group has this id, or the command has unknown fields and is no duplicate.
    case otherContents
    /// A request id is already stored, or occurs twice in the group. Nothing was stored.
    case knownRequest
}

/// Stores groups, each completely or not at all.
struct GroupSale: Sendable {
    let database: Database
    let settings: SaleSettings

    /// The maximum number of requests in one transaction, which limits how long their flights are locked.
    private static let maxRequestsOfGroups = 1_024

    /// Stores new groups and takes their seats, in the order of the commands. The result is the same as if each group
    /// were handled separately.
    /// - Returns: the result of each command; nil for a group that needs a row which another transaction has locked.
    func book(_ commands: [Groups.Entry]) async throws -> [GroupBooking?] {
        try await database.locks.run(commands, key: \.message.lockKey, bookTogether)
    }

    /// Books the groups in one transaction. If they are too large, or any group has a known request id, the batch is
    /// split in half, and each half is booked separately.
    /// - Throws: ``LockTimeout``, only if nothing has been stored.
    private func bookTogether(_ commands: [Groups.Entry], lockWait: Duration) async throws -> [GroupBooking?] {
        let fits = commands.reduce(0) { $0 + $1.message.requests.count } <= Self.maxRequestsOfGroups
        guard fits, let new = try await storeNew(commands, lockWait: lockWait) else {
            if commands.count == 1 { return [.knownRequest] }
            let first = try await book(Array(commands[..<(commands.count / 2)]))
            return try await first + book(Array(commands[first.count...]))
        }
        if let highest = new.values.joined().map(\.number).max() {
            database.highWaterMark.record(booking: highest)
        }
        var results: [GroupBooking?] = []
        for command in commands {
            if let group = new[command.delivery.id] {
                results.append(.stored(group, isNew: true))
            } else {
                results += try await database.locks.run([command], key: { Subject.group($0.message.groupID).key }) {
                    [try await compareWithStored($0[0], lockWait: $1)]
                }
            }
        }
        return results
    }

    /// Stores the groups whose ids are new, and the reply addresses of the pending groups.
    /// - Returns: the groups by delivery id; nil if a request id is known, in which case nothing was stored.
    private func storeNew(_ commands: [Groups.Entry], lockWait: Duration) async throws -> [Int: [StoredBooking]]? {
        try await database.inTransaction(lockWait: lockWait) { connection throws(PostgresError) in
            connection.enqueue("SAVEPOINT before_groups")
            let new = try insertGroups(commands.filter(\.message.problems.isEmpty), on: connection)
            if new.isEmpty { return [:] }
            let requests = new.flatMap { command in
                command.message.requests.map {
                    NewBooking(
                        request: $0, publisher: command.sender, author: command.delivery.login,
                        hasNameInKey: command.publisher != nil, groupID: command.message.groupID)
                }
            }
            var bookings = try Insertion.insert(requests, settings, on: connection)
            guard bookings.count == requests.count else {
                try connection.execute(script: "ROLLBACK TO SAVEPOINT before_groups")
                return nil
            }
            func members(of command: Groups.Entry) -> [StoredBooking] {
                command.message.requests.compactMap { bookings[$0.requestID] }
            }
            GroupRows.storeMembers(new.flatMap(members), on: connection)
            let sold = try SeatSale.sell(new.map(members), logger: database.logger, on: connection)
            for changed in sold { bookings[changed.requestID] = changed }
            let awaited = new.filter { members(of: $0).hasPending }
            GroupReplies.store(awaited.map { ($0.message.groupID, $0.delivery) }, on: connection)
            return Dictionary(uniqueKeysWithValues: new.map { ($0.delivery.id, members(of: $0)) })
        }
    }

    /// Compares a group with the stored group of the same id. If it is a duplicate and still pending, stores its reply
    /// address.
    private func compareWithStored(_ command: Groups.Entry, lockWait: Duration) async throws -> GroupBooking {
        let group = command.message
        return try await database.inTransaction(lockWait: lockWait) { connection throws(PostgresError) in
            // The lock keeps the last booking from being confirmed before the reply address is stored.
            let bookings = try GroupRows.lockMembers(of: group.groupID, on: connection).filter { $0.replaces == nil }
            guard bookings.map(\.requestID) == group.requests.map(\.requestID) else { return .otherContents }
            for (request, booking) in zip(group.requests, bookings) {
                if try !Duplicates.isDuplicate(request, from: command.sender, of: booking, on: connection) {
                    return .otherContents
                }
            }
            if bookings.hasPending {
                GroupReplies.store([(group.groupID, command.delivery)], on: connection)
            }
            return .stored(bookings, isNew: false)
        }
    }

    /// Inserts the rows of `groups`, sorted by id. If an id occurs twice, the first command is used.
    /// - Returns: the commands whose groups are new, in their original order.
    private func insertGroups(_ commands: [Groups.Entry], on connection: isolated PostgresConnection)
        throws(PostgresError) -> [Groups.Entry]
    {
        var seen: Set<String> = []
        let distinct = commands.filter { seen.insert($0.message.groupID).inserted }
        let rows = try connection.run(
            """
            INSERT INTO groups (group_id)
            SELECT group_id FROM unnest(\(distinct.map(\.message.groupID))::text[]) AS g(group_id)
            ORDER BY group_id COLLATE "C" ON CONFLICT DO NOTHING RETURNING group_id
            """)
        let new = Set(try rows.map { row throws(PostgresError) in try row.string("group_id") })
        return distinct.filter { new.contains($0.message.groupID) }
    }
}

extension BookingGroup {
    /// The key by which ``LockIsolation`` groups messages.
    fileprivate var lockKey: String { Set(requests.map(\.lockKey)).sorted().joined(separator: ", ") }
}
