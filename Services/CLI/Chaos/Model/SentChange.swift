/// The fields of a booking that `booking.change` can set.
package struct Details: Sendable, Hashable, CustomStringConvertible {
    package var name: String?
    package var email: String?
    package var flight: String?

    package init(name: String? = nil, email: String? = nil, flight: String? = nil) {
        self.name = name
        self.email = email
        self.flight = flight
    }

    /// The fields by their names in messages.
    static var fields: [(name: String, path: WritableKeyPath<Details, String?>)] {
        [("passenger_name", \.name), ("email", \.email), ("flight_id", \.flight)]
    }

    package var description: String { [name, email, flight].compactMap(\.self).joined(separator: "/") }
}

/// A valid `booking.change`.
package struct SentChange: Sendable, Hashable {
    package var id: String
    /// The new values. Fields that are nil are omitted from the message.
    package var details: Details
    package var revision: Int?

    package init(_ id: String, _ details: Details, revision: Int? = nil) {
        self.id = id
        self.details = details
        self.revision = revision
    }

    package var body: [UInt8] {
        var fields: [String: Value] = [:]
        for (name, path) in Details.fields { fields[name] = details[keyPath: path].map(Value.text) }
        fields["revision"] = revision.map(Value.integer)
        return SentRequest(id: id, fields: fields).body
    }
}

extension Command {
    /// A `booking.change` of a passenger's name.
    package static func correct(_ id: String, name: String, revision: Int? = nil) -> Command {
        .change(SentChange(id, Details(name: name), revision: revision))
    }

    /// A `booking.change` of a booking's flight.
    package static func move(_ id: String, flight: String) -> Command {
        .change(SentChange(id, Details(flight: flight)))
    }
}
