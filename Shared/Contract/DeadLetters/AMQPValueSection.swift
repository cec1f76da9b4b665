/// Reads the body of an AMQP 1.0 message that has an amqp-value section instead of a data section. RabbitMQ delivers
/// such a body in the binary encoding of AMQP 1.0.
package enum AMQPValueSection {
    /// The explanation for a body that cannot be read. It completes a sentence that begins with "the body".
    static let description = "is a value of AMQP 1.0; only a text or binary value with JSON can be read"

    /// The first bytes of the section: a described type with the descriptor 0x77 (AMQP 1.0, part 3, 3.2.8).
    private static let descriptor: [UInt8] = [0x00, 0x53, 0x77]

    /// Whether a body is an amqp-value section, whatever the type of its value.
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
