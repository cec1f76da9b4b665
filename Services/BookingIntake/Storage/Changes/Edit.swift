import CarameloAMQP
import CarameloContract
import CarameloPostgres
import CarameloRuntime

/// The fields of one booking that a change or comment sets.
struct Edit {
    /// The name under which a comment is stored as a field.
    static let comment = "comment"
    /// A hash of these fields would confirm a guess of their values, so an erasure deletes the hash too.
    static let personalFields = PassengerField.personal.map(\.name) + [comment]

    let delivery: Delivery
    let requestID: String
    let fields: [String]
    /// The command's id and its decoded contents. The body would not do, because packing adds a time or an id.
    let identity: String
    var revision: Int?
    var email: String?

    var isPersonal: Bool { fields.contains(where: Self.personalFields.contains) }
}

extension Edit {
    init(_ change: BookingChange, in delivery: Delivery) {
        self.init(
            delivery: delivery, requestID: change.requestID, fields: PassengerDetails(change).fields.map(\.name),
            identity: delivery.identity(with: JSON.encode(change)), revision: change.revision, email: change.email)
    }

    /// One edit for each booking of a trip's change. Each identity depends on the whole command.
    static func all(of trip: TripChange, in delivery: Delivery) -> [Edit] {
        let contents = String(ContentHash(of: [JSON.encode(trip)]).bits, radix: 16)
        let fields = PassengerDetails(trip.change).fields.map(\.name)
        return trip.requestIDs.map { id in
            Edit(
                delivery: delivery, requestID: id, fields: fields,
                identity: delivery.identity(with: Array("\(contents) \(id)".utf8)), revision: trip.revision,
                email: trip.email)
        }
    }

    init(_ comment: BookingComment, in delivery: Delivery) {
        self.init(
            delivery: delivery, requestID: comment.requestID, fields: [Self.comment],
            identity: delivery.identity(with: JSON.encode(comment)))
    }
}

extension Delivery {
    /// A `uuid` that identifies a command with these contents.
    func deduplicationKey(of contents: [UInt8]) -> PostgresStatement { "md5(\(identity(with: contents))::text)::uuid" }

    /// What a command's key is the hash of: its id and contents, without U+0000, which PostgreSQL refuses. The inbox
    /// gives a random id to a command without one.
    func identity(with contents: [UInt8]) -> String {
        let bytes = Array((message.messageID ?? "").utf8) + [UInt8(ascii: " ")] + contents
        return String(decoding: bytes.filter { $0 != 0 }, as: UTF8.self)
    }
}
