/// The body of an AMQP 1.0 message that is a value, not data. RabbitMQ passes it on in the encoding of AMQP 1.0.
package enum AMQPValueSection {
    /// Completes a sentence that begins with "the body".
    static let description = "is a value of AMQP 1.0; only a text or binary value with JSON can be read"

    /// A described type whose descriptor is the small number 0x77 (AMQP 1.0, part 3, 3.2.8).
    private static let descriptor: [UInt8] = [0x00, 0x53, 0x77]

    /// Whether a body is such a section, with any value.
    static func matches(_ body: [UInt8]) -> Bool { body.starts(with: descriptor) }

    /// The bytes of the section's text or binary value; nil for other values and other bodies.
    package static func contents(of body: [UInt8]) -> [UInt8]? {
        guard matches(body) else { return nil }
        var rest = body.dropFirst(descriptor.count)
        let width: Int
        switch rest.popFirst() {
        case 0xA0, 0xA1: width = 1
        case 0xB0, 0xB1: width = 4
        default: return nil
        }
        let length = rest.prefix(width).reduce(0) { $0 << 8 | Int($1) }
        return rest.count == width + length ? Array(rest.dropFirst(width)) : nil
    }
}
