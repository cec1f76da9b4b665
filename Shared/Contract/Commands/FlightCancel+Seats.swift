extension FlightCancel {
    /// An address with more bookings on one flight is taken for an agency's.
    private static let maxFamilySize = 9

    /// What decides with whom a booking travels.
    package struct Traveller {
        fileprivate let group: String?
        /// In lower case. Nil if there is none, as after an erasure.
        fileprivate let email: String?
        fileprivate let isChild: Bool

        package init(group: String?, email: String?, age: Int?) {
            self.group = group
            self.email = email?.isEmpty == false ? email?.lowercased() : nil
            isChild = age.map(Infant.isInfant) ?? false
        }
    }

    /// Assigns the free seats of the other flights, in the order of the bookings.
    ///
    /// A party moves as a whole to the first flight that has seats for it, and has its turn with its first booking. A
    /// group is a party, and so are up to nine bookings under an e-mail address that a child has. Parties with a booking
    /// in common are one.
    /// - Parameter free: the free seats of each flight.
    /// - Returns: the bookings that move to each flight, and the rest; all in the order of `bookings`.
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

    /// The indices of each party, by its first member. A breadth-first search takes each group and family once.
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
