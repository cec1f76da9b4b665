import CarameloContract

/// What a command is about. Commands about the same subject take effect in their order.
enum Subject: Hashable, Sendable {
    case booking(String)
    case group(String)
    case destination(String)
    case flight(String)
    /// All of `flight.cancel`. Only release 0.4 orders them by this subject.
    case flightCancellations
    case erasures
    /// The seats of a flight that `flight.cancel` ends, or moves passengers to.
    case seats(flight: String)
    /// The person whom `customer.forget` erases.
    case person(email: String)

    /// The stored form: a word, a blank, and the id.
    var key: String {
        switch self {
        case .booking(let id): "booking " + id
        case .group(let id): "group " + id
        case .destination(let name): "destination " + name
        case .flight(let id): "flight " + id
        case .flightCancellations: "all flight.cancel"
        case .erasures: "all customer.forget"
        case .seats(let flight): "seats " + flight
        case .person(let email): "person " + email.lowercased()
        }
    }

    /// Whether its commands may share a transaction: all that they lock is known before.
    var isBatched: Bool {
        switch self {
        case .booking, .group: true
        case .destination, .flight, .flightCancellations, .erasures, .seats, .person: false
        }
    }
}

extension Subject {
    /// The subject of a command of a later release: the first of these fields that it has.
    init?(ofUnknownCommand body: [UInt8]) {
        let fields: [(name: String, subject: (String) -> Subject)] = [
            ("request_id", Subject.booking), ("group_id", Subject.group), ("flight_id", Subject.flight),
            ("destination", Subject.destination),
        ]
        guard let object = try? JSON.object(body) else { return nil }
        for (name, subject) in fields {
            // The subject is stored in an indexed text column.
            guard let id = object[name]?.string, id.utf8.count <= 400, !id.utf8.contains(0) else { continue }
            self = subject(id)
            return
        }
        return nil
    }
}
