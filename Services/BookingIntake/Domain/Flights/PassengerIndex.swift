import CarameloContract

/// Finds the passengers who have the same name and age as a person; see ``Person/isSame(as:)``.
/// Passengers are compared only within the same `Scope`, such as a flight.
struct PassengerIndex<Scope: Hashable> {
    private struct Key: Hashable {
        let scope: Scope
        let age: Int
        let name: [Unicode.Scalar]

        init(_ person: Person, in scope: Scope) {
            self.scope = scope
            age = person.age
            name = person.normalName
        }
    }

    private var entries: [Key: [(person: Person, booking: Int)]] = [:]

    mutating func insert(_ person: Person, booking: Int, in scope: Scope) {
        entries[Key(person, in: scope), default: []].append((person, booking))
    }

    func contains(_ person: Person, in scope: Scope) -> Bool {
        entries[Key(person, in: scope)]?.contains { $0.person.isSame(as: person) } == true
    }

    /// Removes one passenger who is the same as the person.
    /// - Returns: the number of that passenger's booking; nil if there is none.
    mutating func remove(_ person: Person, in scope: Scope) -> Int? {
        let key = Key(person, in: scope)
        guard let index = entries[key]?.lastIndex(where: { $0.person.isSame(as: person) }) else { return nil }
        return entries[key]?.remove(at: index).booking
    }
}

extension Booking {
    /// The passenger; nil if the name or the age is invalid or has been erased.
    var person: Person? {
        guard let passengerName, let passengerAge else { return nil }
        return Person(name: passengerName, age: passengerAge, email: email ?? "")
    }
}
