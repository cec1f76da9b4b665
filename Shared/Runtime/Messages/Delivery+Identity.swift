import CarameloAMQP
import CarameloContract

extension MessageID {
    /// Returns an id unless it is a serializer's unset value: an empty text, or the nil UUID in any notation.
    package static func ifSet(_ id: String?) -> String? {
        guard let id, !id.isEmpty else { return nil }
        let prefix = "urn:uuid:"
        let digits = id.utf8.dropFirst(id.hasPrefix(prefix) ? prefix.utf8.count : 0).lazy.filter {
            !"-{}()".utf8.contains($0)
        }
        let isNil =
            digits.elementsEqual(repeatElement(UInt8(ascii: "0"), count: 32))
            || id.utf8.elementsEqual(repeatElement(0, count: 16))
        return isNil ? nil : id
    }
}

extension Delivery {
    /// The prefixes that the bindings and SDKs of CloudEvents give to the headers of an event in binary mode.
    private static let cloudEventPrefixes = ["cloudEvents_", "cloudEvents:", "ce-", "ce_"]

    /// The id that all copies of the message share: its `message_id`, or else ``cloudEventID``.
    package var stableID: String? { MessageID.ifSet(message.messageID) ?? cloudEventID }

    /// A message id that is derived from a CloudEvent's `source` and `id`; nil for any other message.
    package var cloudEventID: String? {
        guard let event = cloudEventInHeaders ?? Unpacking.cloudEvent(in: body), let id = MessageID.ifSet(event.id)
        else { return nil }
        // Both texts can be longer than a message id may be.
        return "cloudevent-" + String(ContentHash(of: [Array(event.source.utf8), Array(id.utf8)]).bits, radix: 16)
    }

    private var cloudEventInHeaders: (source: String, id: String)? {
        let headers = message.headers
        for prefix in Self.cloudEventPrefixes {
            if let id = headers[prefix + "id"]?.text, let source = headers[prefix + "source"]?.text {
                return (source, id)
            }
        }
        return nil
    }
}
