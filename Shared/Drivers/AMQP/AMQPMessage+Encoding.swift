import CarameloCRabbitMQ

/// Encodes and decodes a message's properties in AMQP's wire format, so that they can be stored outside the broker.
extension AMQPMessage {
    /// The id of the AMQP class `basic`.
    private static let basicClass: UInt16 = 60

    /// The properties as they would be published; `nil` if a property is too long for AMQP.
    package var encodedProperties: [UInt8]? {
        var arena = Arena()
        var properties = unsafe arena.properties(self, nil)
        var bytes = [UInt8](repeating: 0, count: Self.reservedPropertyBytes + headers.encodedSize)
        let size = unsafe bytes.withUnsafeMutableBytes { buffer in
            unsafe amqp_encode_properties(
                Self.basicClass, &properties, amqp_bytes_t(len: buffer.count, bytes: buffer.baseAddress))
        }
        // The properties point into the arena, so the arena must live until this point.
        arena.recycle()
        return size < 0 ? nil : Array(bytes.prefix(Int(size)))
    }

    /// Restores a message from its body and its ``encodedProperties``. Returns `nil` if the properties are malformed.
    package init?(body: [UInt8], encodedProperties: [UInt8]) {
        var pool = unsafe amqp_pool_t()
        unsafe init_amqp_pool(&pool, 4096)
        defer { unsafe empty_amqp_pool(&pool) }
        var bytes = encodedProperties
        let message = unsafe bytes.withUnsafeMutableBytes { buffer -> AMQPMessage? in
            var decoded: UnsafeMutableRawPointer?
            let encoded = unsafe amqp_bytes_t(len: buffer.count, bytes: buffer.baseAddress)
            guard unsafe amqp_decode_properties(Self.basicClass, &pool, encoded, &decoded) == 0,
                let properties = unsafe decoded?.load(as: amqp_basic_properties_t.self)
            else { return nil }
            var texts = TextCache()
            return unsafe AMQPMessage(properties, bodySize: 0, &texts)
        }
        guard let message else { return nil }
        self = message
        self.body = body
    }
}
