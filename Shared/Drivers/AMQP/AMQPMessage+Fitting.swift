extension AMQPMessage {
    /// The maximum size in bytes of a text property, which AMQP encodes as a short string.
    package static let maxPropertySize = 255

    /// Truncates the properties that are derived from fields of a body to AMQP's limit. A message that cannot be
    /// encoded would block its queue.
    package mutating func fitProperties() {
        func fit(_ text: inout String?) {
            guard let long = text, long.utf8.count > Self.maxPropertySize else { return }
            text = long.prefix(wireBytes: Self.maxPropertySize)
        }
        fit(&messageID)
        fit(&correlationID)
        fit(&type)
    }
}

extension String {
    /// The longest prefix of whole code points that takes at most `limit` bytes on the wire; see ``WireText``.
    package func prefix(wireBytes limit: Int) -> String {
        var size = 0
        let scalars = unicodeScalars.prefix { scalar in
            size += String(scalar).wireSize
            return size <= limit
        }
        return String(scalars)
    }
}
