import CarameloContract

/// Divides the passengers of a flight into the parties that must move together.
///
/// A party is a group, or a booking without a group. If it has a child but no adult, it is joined with all bookings
/// under the child's e-mail address, and with their groups.
enum TravelParties {
    /// An e-mail address with more bookings than this on one flight is assumed to belong to an agency.
    private static let maxFamilySize = 9

    /// Returns the parties in the order of their first bookings. The breadth-first search removes each group and family
    /// when it reaches them, so it takes linear time.
    static func of(_ passengers: [Booking]) -> [[Booking]] {
        var groups = Dictionary(grouping: passengers.indices) { passengers[$0].groupID }
        groups[nil] = nil
        let groupsWithAdult = Set(passengers.filter { !$0.isChild }.compactMap(\.groupID))
        func isUnaccompanied(_ index: Int) -> Bool {
            passengers[index].isChild && passengers[index].groupID.map(groupsWithAdult.contains) != true
        }
        var families = Dictionary(grouping: passengers.indices) { passengers[$0].address }.filter { address, members in
            address != nil && members.count <= maxFamilySize && members.contains(where: isUnaccompanied)
        }
        var hasParty = [Bool](repeating: false, count: passengers.count)
        var parties: [[Booking]] = []
        for first in passengers.indices where !hasParty[first] {
            hasParty[first] = true
            var party = [first]
            var visited = 0
            while visited < party.count {
                let member = passengers[party[visited]]
                visited += 1
                let group = groups.removeValue(forKey: member.groupID) ?? []
                let family = families.removeValue(forKey: member.address) ?? []
                for companion in group + family where !hasParty[companion] {
                    hasParty[companion] = true
                    party.append(companion)
                }
            }
            parties.append(party.map { passengers[$0] })
        }
        return parties
    }
}

extension Booking {
    fileprivate var isChild: Bool { passengerAge.map(Infant.isInfant) ?? false }

    /// The e-mail address in lower case; nil after an erasure.
    var address: String? { email?.lowercased() }
}
