import CarameloClient

/// The value of a message's field as the user typed it. The receiving service validates it.
enum FieldValue: Encodable, Sendable, Equatable {
    case text(String)
    case number(Int)
    case flag(Bool)
    /// A JSON array, object or fraction. No field accepts these types.
    case other

    func encode(to encoder: any Encoder) throws {
        var container = encoder.singleValueContainer()
        switch self {
        case .text(let text): try container.encode(text)
        case .number(let number): try container.encode(number)
        case .flag(let flag): try container.encode(flag)
        case .other: try container.encode([String]())
        }
    }
}

/// A query or command made of unvalidated user input.
struct Unvalidated<Message: Answerable>: Answerable {
    typealias Reply = Message.Reply
    static var routingKey: String { Message.routingKey }
    private let fields: [String: FieldValue]

    /// - Parameter fields: the values by JSON key. Nil values are omitted.
    init(_ fields: [String: FieldValue?]) { self.fields = fields.compactMapValues(\.self) }

    func encode(to encoder: any Encoder) throws {
        var container = encoder.singleValueContainer()
        try container.encode(fields)
    }
}
