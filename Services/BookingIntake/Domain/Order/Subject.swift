/// An entity to which a command applies. Commands about the same subject take effect in the order of their arrival.
enum Subject: Hashable, Sendable {
    case booking(String)
    case group(String)
    case destination(String)
    case flight(String)
    case tariff
    /// The terms of a publisher.
    case publisher(String)
    /// The subject that all `customer.forget` commands share.
    case erasures
    /// The seats of a flight that `flight.cancel` cancels, or to which it moves passengers.
    case seats(flight: String)
    /// All confirmed bookings of a flight, and their groups.
    case passengers(flight: String)
    /// The person whom `customer.forget` erases.
    case person(email: String)

    /// The form in which the subject is stored: its kind, a space, and its id.
    var key: String {
        switch self {
        case .booking(let id): "booking " + id
        case .group(let id): "group " + id
        case .destination(let name): "destination " + name
        case .flight(let id): "flight " + id
        case .tariff: "all tariff.set"
        case .publisher(let name): "publisher " + name
        case .erasures: "all customer.forget"
        case .seats(let flight): "seats " + flight
        case .passengers(let flight): "passengers " + flight
        case .person(let email): "person " + email.lowercased()
        }
    }

}
