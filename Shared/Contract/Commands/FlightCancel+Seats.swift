extension FlightCancel {
    /// An e-mail address with more bookings than this on one flight is assumed to belong to an agency.
    private static let maxFamilySize = 9

    /// The properties of a booking that determine which other bookings must move with it.
    package struct Traveller {
        fileprivate let group: String?
        /// The e-mail address in lower case; nil if the booking has none, as after an erasure.
        fileprivate let email: String?
        fileprivate let isChild: Bool

        package init(group: String?, email: String?, age: Int?) {
            self.group = group
            self.email = email?.isEmpty == false ? email?.lowercased() : nil
            isChild = age.map(Infant.isInfant) ?? false
        }
    }

    /// Assigns the free seats of the alternative flights to the bookings of a cancelled flight.
    ///
    /// Bookings move in parties. A party is a group, or a family: up to nine bookings that share an e-mail address and
    /// include a child. Parties that have a booking in common are merged. The parties are served in the order of their
    /// first bookings, and each moves to the first flight that has seats for all its members.
    /// - Parameter free: the number of free seats on each alternative flight.
    /// - Returns: the bookings that move to each flight, and the bookings that get no seat. Each list keeps the order
    ///   of `bookings`.
    package static func share<Booking>(
        _ free: [Int], among bookings: [Booking], as traveller: (Booking) -> Traveller
    ) -> (moving: [[Booking]], staying: [Booking]) {
        var targets = [Int?](repeating: nil, count: bookings.count)
        var seats = free
        for party in parties(of: bookings.map(traveller)) {
            guard let flight = seats.firstIndex(where: { party.count <= $0 }) else { continue }
            seats[flight] -= party.count
            for index in party { targets[index] = flight }
        }
        func assigned(to flight: Int?) -> [Booking] { zip(bookings, targets).filter { $1 == flight }.map(\.0) }
        return (free.indices.map(assigned), assigned(to: nil))
    }

    /// Returns the indices of each party's members, with the parties ordered by their first member. The breadth-first
    /// search removes each group and family when it reaches them, so it takes linear time.
    private static func parties(of travellers: [Traveller]) -> [[Int]] {
        var groups = Dictionary(grouping: travellers.indices) { travellers[$0].group }
        groups[nil] = nil
        let addresses = Dictionary(grouping: travellers.indices) { travellers[$0].email }
        var families = addresses.filter { address, members in
            address != nil && members.count <= maxFamilySize && members.contains { travellers[$0].isChild }
        }
        var hasParty = [Bool](repeating: false, count: travellers.count)
        var parties: [[Int]] = []
        for first in travellers.indices where !hasParty[first] {
            hasParty[first] = true
            var party = [first]
            var visited = 0
            while visited < party.count {
                let member = travellers[party[visited]]
                visited += 1
                let group = groups.removeValue(forKey: member.group) ?? []
                let family = families.removeValue(forKey: member.email) ?? []
                for companion in group + family where !hasParty[companion] {
                    hasParty[companion] = true
                    party.append(companion)
                }
            }
            parties.append(party)
        }
        return parties
    }
}
