import CarameloContract
import CarameloPostgres

// The hash of a request would confirm a guess of its name and address, so an erasure overwrites it. A duplicate is then
// recognised by the fields that are left. Either way the unique id keeps it from booking anything.

extension StoredBooking {
    /// The `content_hash` of a booking or a group after an erasure.
    static let erasedHash = 0

    /// Whether its hash is erased, and the request agrees with what is left.
    func matchesErased(_ request: ReceivedRequest) -> Bool {
        let contents = request.contents
        return matchesErased(name: contents.passengerName, age: contents.passengerAge, to: contents.destination)
            && hasPet == contents.hasPet && hasPromotion == contents.hasPromotion
            && (problems == nil) == request.problems.isEmpty && !isRecord
    }

    /// Whether its hash is erased, and the record agrees with what is left.
    func matchesErased(_ record: BookingRecord) -> Bool {
        let request = record.request
        return matchesErased(name: request.passengerName, age: request.passengerAge, to: request.destination)
            && settledAt == record.confirmedAt && totalPrice == record.price.total && isRecord
    }

    private func matchesErased(name: String?, age: Int?, to destination: String?) -> Bool {
        guard contentHash == Self.erasedHash else { return false }
        let requestedName = confirmedAs?.passengerName ?? passengerName
        return (requestedName == nil || requestedName == name) && passengerAge == age && self.destination == destination
    }
}

extension PostgresConnection {
    /// Whether the stored group's hash is erased, and each request matches its member.
    func matchesErased(_ group: BookingGroup) throws(PostgresError) -> Bool {
        let id = group.groupID
        let erased = try run(
            "SELECT 1 FROM groups WHERE group_id = \(id) AND content_hash = \(constant: StoredBooking.erasedHash)")
        guard erased.first != nil, let members = try members(ofGroups: [id])[id] else { return false }
        return members.elementsEqual(group.requests) { $0.requestID == $1.requestID && $0.matches($1) }
    }
}
