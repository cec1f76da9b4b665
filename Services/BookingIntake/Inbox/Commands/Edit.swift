import CarameloAMQP
import CarameloRuntime

/// The fields that a command sets in one booking, flight or destination.
struct Edit {
    /// The field name that represents a booking's comment.
    static let comment = "comment"
    /// The fields whose hashes an erasure deletes, because a hash would let somebody verify a guess of the value.
    static let personalFields = PassengerField.personal.map(\.name) + [comment]

    let delivery: Delivery
    /// The request id of a booking, or the ``Subject/key`` of a flight or destination.
    let subject: String
    let fields: [String]
    /// Identifies the command by its message id and decoded contents. The raw body is unsuitable, because a library's
    /// envelope adds a new time or id whenever the command is sent.
    let identity: String
    var revision: Int?
    var email: String?
    /// Whether the command sets all of its fields or none. A change of a booking skips the outdated fields instead.
    var isWhole = false

    var isPersonal: Bool { fields.contains(where: Self.personalFields.contains) }
}

extension Delivery {
    /// The string from which a command's deduplication key is computed: the message id and the contents. U+0000 is
    /// removed, because PostgreSQL refuses it. The inbox assigns a random id to a command that has no id.
    func identity(with contents: [UInt8]) -> String {
        let bytes = Array((message.messageID ?? "").utf8) + [UInt8(ascii: " ")] + contents
        return String(decoding: bytes.filter { $0 != 0 }, as: UTF8.self)
    }
}
