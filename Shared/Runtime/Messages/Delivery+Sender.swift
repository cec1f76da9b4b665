import CarameloAMQP
import CarameloContract

/// Identifies a message's sender. The broker verifies two names: `user_id`, and the name at the end of the routing key.
extension Delivery {
    /// The publisher in whose name the message acts. An operator can send a message in a publisher's name.
    package var publisher: String { verifiedPublisher ?? Self.publisher(message.appID) }

    /// The ``publisher``, unless the message only claims that name in its `app_id`.
    package var verifiedPublisher: String? { nameInKey ?? (isFromClerk ? nil : userID) }

    /// The sender's login, as verified by the broker; `nil` if it is unknown.
    package var login: String? { userID ?? nameInKey }

    /// The names that no `app_id` may claim after this message. A name in a restricting key is not reserved, because
    /// shared logins combine keys such as `seats.hold.NAME` with requests that have the name as their `app_id`. Nor
    /// does a clerk's sale for a publisher reserve that name, because the publisher may use such a login.
    package var reservedNames: [String] {
        let isAlias = RouteTable.find(routingKey)?.route.named?.isAlias == true
        return [userID, isAlias && !isFromClerk ? nameInKey : nil].compactMap(\.self)
    }

    /// Whether the `user_id` names only the seller, and not the publisher.
    private var isFromClerk: Bool {
        message.headers[Contract.publisherHeader.name]?.text == Contract.publisherHeader.value
    }

    private var nameInKey: String? { RouteTable.find(routingKey)?.publisher.map(Self.publisher) }

    /// Retries keep the property in a header.
    private var userID: String? {
        let kept = isFromDefaultExchange ? message.headers[FailureHeader.userID]?.text : nil
        let name = message.userID?.isEmpty == false ? message.userID : kept
        return name?.isEmpty == false ? Self.publisher(name) : nil
    }

    /// Converts a name to a form that is safe in a routing key: 1 to 64 of the characters that are allowed in a
    /// `request_id`, without dots.
    package static func publisher(_ name: String?) -> String {
        guard let name, !name.isEmpty else { return "unknown" }
        return String(
            decoding: name.unicodeScalars.prefix(64).map { scalar in
                scalar.isASCII && scalar != "." && Contract.isOfID(UInt8(scalar.value))
                    ? UInt8(scalar.value) : UInt8(ascii: "-")
            }, as: UTF8.self)
    }
}
