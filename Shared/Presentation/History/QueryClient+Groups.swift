import CarameloClient
import CarameloContract

extension QueryClient {
    private static let maxSearchPages = 20

    /// The bookings of a group, ordered by number.
    package func members(ofGroup groupID: String) async -> Result<[BookingStatus], QueryFailure> {
        var members: [BookingStatus] = []
        var after: String?
        do throws(QueryFailure) {
            for _ in 0..<Self.maxSearchPages {
                // A group's id may also be a number or a name, so the search may find other bookings too.
                let page = try await ask(FindQuery(text: groupID, after: after)).get()
                let found = try await filter(page.bookings, byGroup: groupID)
                members += found
                after = page.next
                // A group's booking numbers are close together. After the members, the search returns only matches by
                // name.
                let isPastGroup = found.isEmpty && !members.isEmpty
                if after == nil || isPastGroup { break }
            }
        } catch {
            return .failure(error)
        }
        return .success(members.sorted { $0.number < $1.number })
    }

    private func filter(
        _ bookings: [BookingStatus], byGroup groupID: String
    ) async throws(QueryFailure) -> [BookingStatus] {
        typealias Membership = (booking: BookingStatus, group: Result<String?, QueryFailure>)
        let memberships = await withTaskGroup(of: Membership.self) { tasks in
            for booking in bookings { tasks.addTask { (booking, await group(of: booking)) } }
            return await tasks.reduce(into: [Membership]()) { $0.append($1) }
        }
        var members: [BookingStatus] = []
        for (booking, group) in memberships where try group.get() == groupID { members.append(booking) }
        return members
    }

    /// Only the history names the group of a pending booking.
    private func group(of booking: BookingStatus) async -> Result<String?, QueryFailure> {
        if let outcome = booking.outcome { return .success(outcome.groupID) }
        return await ask(HistoryQuery(requestID: booking.id)).map(\.groupID)
    }
}
