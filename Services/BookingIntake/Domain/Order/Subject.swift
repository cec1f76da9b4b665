/// What a command is about. Commands about the same subject take effect in their order.
enum Subject: Hashable, Sendable {
    case booking(String)
    case group(String)
    case destination(String)
    case flight(String)
    case erasures
    /// The seats of a flight that `flight.cancel` ends, or moves passengers to.
    case seats(flight: String)
    /// All confirmed bookings of a flight, and their groups.
    case passengers(flight: String)
    /// The person whom `customer.forget` erases.
    case person(email: String)

    /// The stored form: a word, a blank, and the id.
    var key: String {
        switch self {
        case .booking(let id): "booking " + id
        case .group(let id): "group " + id
        case .destination(let name): "destination " + name
        case .flight(let id): "flight " + id
        case .erasures: "all customer.forget"
        case .seats(let flight): "seats " + flight
        case .passengers(let flight): "passengers " + flight
        case .person(let email): "person " + email.lowercased()
        }
    }

}
