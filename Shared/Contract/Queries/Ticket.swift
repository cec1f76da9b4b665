/// The fields by which a request and a stored booking are compared. A field is nil if it was invalid or has been
/// erased, and then equals any value.
package struct Ticket: Codable, Sendable, Equatable {
    /// The confirmation of a booking.
    package struct Sale: Codable, Sendable, Equatable {
        package let at: Timestamp
        let fare: Int
        let discount: Int
        let tax: Int
        let petTax: Int
        /// Whether another system has confirmed the booking.
        package let isRecord: Bool

        package init(at: Timestamp, price: Price, isRecord: Bool) {
            self.at = at
            fare = price.baseFare
            discount = price.discount
            tax = price.tax
            petTax = price.petTax
            self.isRecord = isRecord
        }

        package var price: Price { Price(baseFare: fare, discount: discount, tax: tax, petTax: petTax) }

        private enum CodingKeys: String, CodingKey {
            case at, fare, discount, tax
            case petTax = "pet_tax"
            case isRecord = "is_record"
        }
    }

    /// Two past sales may be the same if their times are closer than this, as after a change of the time zone.
    package static let saleToleranceSeconds = 86_400

    package var name: String?
    package var age: Int?
    package var email: String?
    package var destination: String?
    /// Nil means that there is no flight.
    package var flight: String?
    package var pet: Bool?
    package var promotion: Bool?
    /// Set for a past sale that is about to be recorded, and for a booking that has been confirmed.
    package var sale: Sale?

    package init() {}

    package init(_ request: BookingRequest, sale: Sale? = nil) {
        name = request.passengerName
        age = request.passengerAge
        email = request.email
        destination = request.destination
        flight = request.flightID
        pet = request.hasPet
        promotion = request.hasPromotion
        self.sale = sale
    }

    package var passenger: Person? {
        guard let name, let age, let email else { return nil }
        return Person(name: name, age: age, email: email)
    }

    /// The names of the fields in which a stored booking differs from this ticket. Spelling does not count.
    package func differences(from stored: Ticket) -> [String] {
        func differ<Value: Equatable>(_ own: Value?, _ other: Value?, in form: (Value) -> Value = { $0 }) -> Bool {
            guard let own, let other, own != other else { return false }
            return form(own) != form(other)
        }
        let fields = [
            ("name", differ(name, stored.name, in: \.normalForm)),
            ("age", differ(age, stored.age)),
            ("e-mail address", differ(email, stored.email) { $0.lowercased() }),
            ("destination", differ(destination, stored.destination, in: \.normalForm)),
            ("flight", flight != stored.flight),
            ("pet", differ(pet, stored.pet)),
            ("promotion", differ(promotion, stored.promotion)),
            ("time of sale", sale.map { $0.at != stored.sale?.at } ?? (stored.sale?.isRecord == true)),
            ("price", differ(sale?.price, stored.sale?.price)),
        ]
        return fields.filter(\.1).map(\.0)
    }

    /// Whether a stored booking is for this ticket's flight or, if this ticket has none, is a comparable sale to the
    /// same destination and address. The passengers are not compared.
    package func hasSameJourney(as stored: Ticket) -> Bool {
        if flight != nil { return flight == stored.flight }
        return hasSamePeriod(as: stored) && email?.lowercased() == stored.email?.lowercased()
            && destination?.normalForm == stored.destination?.normalForm
    }

    /// Whether a stored booking may be for the same passenger and journey.
    package func resembles(_ stored: Ticket) -> Bool { hasSameJourney(as: stored) && mayHavePassenger(of: stored) }

    /// Selects, for each field, the value of a booking's versions that is closest to this ticket. A list may have
    /// adopted some changes of a booking, and not others.
    /// - Parameter former: the booking's earlier versions. Their values are selected only if they are closer.
    package func closest(to present: Ticket, orAnyOf former: [Ticket]) -> Ticket {
        func distance(_ other: Ticket) -> Int { differences(from: other).count + (mayHavePassenger(of: other) ? 0 : 1) }
        var closest = present
        func select<Value: Equatable>(_ field: WritableKeyPath<Ticket, Value>) {
            for version in former where version[keyPath: field] != closest[keyPath: field] {
                var trial = closest
                trial[keyPath: field] = version[keyPath: field]
                if distance(trial) < distance(closest) { closest = trial }
            }
        }
        select(\.age)
        select(\.email)
        select(\.name)
        select(\.destination)
        select(\.flight)
        select(\.pet)
        select(\.promotion)
        return closest
    }

    package func mayHavePassenger(of other: Ticket) -> Bool {
        guard let passenger, let other = other.passenger else { return false }
        return passenger.mayBe(other)
    }

    private func hasSamePeriod(as stored: Ticket) -> Bool {
        guard let sale else { return stored.sale?.isRecord != true }
        guard let other = stored.sale else { return false }
        return abs(sale.at.milliseconds - other.at.milliseconds) < Self.saleToleranceSeconds * 1_000
    }
}
