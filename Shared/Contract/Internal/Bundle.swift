/// Packs several events into one message between Caramelo's services.
///
/// A quorum queue writes, replicates and delivers each message separately, which is most of the work for a booking. The
/// events of a batch therefore travel to the next service together.
package enum Bundle {
    /// One event of a bundle, with the AMQP properties that it would have as a separate message.
    package struct Part: Sendable, Equatable {
        /// The event's id, which would be its `message_id`.
        package let messageID: String?
        /// The `correlation_id` of the message that caused the event.
        package let correlationID: String?
        /// The W3C `traceparent` header of the event.
        package let traceparent: String?
        /// The W3C `tracestate` header of the event.
        package let tracestate: String?
        /// The event as a JSON object in UTF-8.
        package let body: [UInt8]

        /// Creates a part from an event's body and the properties of its message.
        package init(
            messageID: String?, correlationID: String?, traceparent: String?, tracestate: String?, body: [UInt8]
        ) {
            self.messageID = messageID
            self.correlationID = correlationID
            self.traceparent = traceparent
            self.tracestate = tracestate
            self.body = body
        }
    }

    /// The maximum number of events in a bundle. Larger bundles would save almost nothing, and an event that crashes
    /// its consumer or is redelivered affects its whole bundle.
    package static let mostParts = 32

    private enum Name {
        static let parts = "events"
        static let messageID = "message_id"
        static let correlationID = "correlation_id"
        static let traceparent = "traceparent"
        static let tracestate = "tracestate"
        static let body = "body"
    }

    /// Packs `parts`, in order, into as many bodies as needed. Each has at most ``Contract/maximumBodySize`` bytes.
    package static func encode(_ parts: [Part]) -> [[UInt8]] {
        var bodies: [[UInt8]] = []
        var buffer = JSONBuffer()
        var count = 0
        for part in parts {
            // Allow for names, quotes, and a correlation id in which every character is escaped.
            let size = part.body.count + 2_560
            let wouldBeTooLarge = count > 0 && buffer.count + size > Contract.maximumBodySize
            if count == mostParts || wouldBeTooLarge {
                buffer.close(to: 0)
                bodies.append(buffer.json)
                buffer = JSONBuffer()
                count = 0
            }
            if count == 0 {
                buffer.openObject()
                buffer.next(Name.parts, at: 1)
                buffer.openArray()
            }
            append(part, to: &buffer)
            count += 1
        }
        buffer.close(to: 0)
        return count > 0 ? bodies + [buffer.json] : bodies
    }

    private static func append(_ part: Part, to buffer: inout JSONBuffer) {
        buffer.next(at: 2)
        buffer.openObject()
        func append(_ name: String, _ text: String?) {
            guard let text else { return }
            buffer.next(name, at: 3)
            buffer.append(text)
        }
        append(Name.messageID, part.messageID)
        append(Name.correlationID, part.correlationID)
        append(Name.traceparent, part.traceparent)
        append(Name.tracestate, part.tracestate)
        buffer.next(Name.body, at: 3)
        buffer.append(json: part.body)
    }

    /// Returns the events in a message body; nil if the body is not a bundle.
    package static func parts(of body: [UInt8]) -> [Part]? {
        var scanner = JSONScanner(body)
        guard let events = try? scanner.objects(in: Name.parts) else { return nil }
        var parts: [Part] = []
        parts.reserveCapacity(events.count)
        for event in events {
            guard let contents = event[Name.body], contents.kind == .object else { return nil }
            parts.append(
                Part(
                    messageID: event[Name.messageID]?.string, correlationID: event[Name.correlationID]?.string,
                    traceparent: event[Name.traceparent]?.string, tracestate: event[Name.tracestate]?.string,
                    body: Array(contents.spelling)))
        }
        return parts
    }
}

extension RoutingKey {
    /// Returns `bundled.EVENT`, the routing key with which the services receive an event, in a bundle or alone.
    public static func bundled(_ event: String) -> String { bundledStart + event }
    /// Returns the event name in a routing key, by removing the prefix `bundled.` if the key has it.
    public static func event(_ key: String) -> String {
        key.hasPrefix(bundledStart) ? String(key.dropFirst(bundledStart.count)) : key
    }
    private static let bundledStart = "bundled."
}
