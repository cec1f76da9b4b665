import CarameloContract
import CarameloZlib

/// Removes envelopes and encodings from a message body; see ``Packaging``.
package enum Unpacking {
    /// The reason why a body cannot be unpacked.
    package struct Failure: Error, CustomStringConvertible {
        package let description: String
    }

    /// The maximum number of nested layers. A body with more layers is assumed to be a mistake.
    private static let maxLayers = 8

    /// If the contents are encoded as a JSON list of numbers, each byte takes up to four characters.
    private static let maxPackedSize = 5 * Contract.maximumBodySize

    /// The packaging that client libraries add automatically. Any other packaging was chosen by the sender, and is
    /// removed only on request.
    private static let libraryPackaging: Set<Packaging> = [
        .gzip, .deflate, .text, .massTransit, .cloudEvents, .nodeBuffer, .nestJS, .celery,
    ]

    /// The command inside a body that the sender's library has packed; `nil` if the body is not packed, too large or
    /// damaged.
    static func command(in body: [UInt8]) -> [UInt8]? {
        guard body.count <= maxPackedSize else { return nil }
        let contents = try? unpack(body, only: libraryPackaging)
        return contents == body ? nil : contents
    }

    /// The `source` and `id` of the CloudEvent that a body is or contains; `nil` for any other body.
    static func cloudEvent(in body: [UInt8]) -> (source: String, id: String)? {
        guard body.count <= maxPackedSize else { return nil }
        return (try? unpack(body, only: libraryPackaging.subtracting([.cloudEvents]))).flatMap(Packaging.cloudEvent)
    }

    /// The message inside a body, or the body itself if it has no packaging.
    /// - Parameter kinds: the packaging to remove.
    /// - Throws: ``Failure`` if the message is too large, truncated or damaged.
    package static func unpack(
        _ body: [UInt8], only kinds: Set<Packaging> = Set(Packaging.allCases)
    ) throws(Failure) -> [UInt8] {
        var body = AMQPValueSection.contents(of: body) ?? body
        for _ in 0..<maxLayers {
            guard let layer = Packaging.layer(of: body), kinds.contains(layer.kind) else {
                return inflateRaw(body) ?? body
            }
            if let contents = layer.contents {
                body = contents
            } else {
                guard let contents = try inflate(body, .gzipOrZlib) else {
                    throw Failure(description: "the body \(layer.kind), but is damaged or truncated")
                }
                body = contents
            }
            guard body.count <= Contract.maximumBodySize else { throw tooLarge }
        }
        throw Failure(description: "the body is wrapped more than \(maxLayers) times")
    }

    private static let tooLarge = Failure(
        description: "the unpacked message is larger than \(Contract.maximumBodySize) bytes")

    /// Decompresses raw deflate data, which has no header. It is recognised only by decompressing to a JSON object.
    private static func inflateRaw(_ body: [UInt8]) -> [UInt8]? {
        guard !body.isEmpty, String(validating: body, as: UTF8.self) == nil,
            let contents = try? inflate(body, .rawDeflate), (try? JSON.object(contents)) != nil
        else { return nil }
        return contents
    }

    /// Decompresses up to the maximum message size.
    /// - Returns: `nil` if the data is damaged or truncated.
    private static func inflate(_ body: [UInt8], _ format: Inflation.Format) throws(Failure) -> [UInt8]? {
        let result = Inflation(of: body, format: format, limit: Contract.maximumBodySize + 1)
        if result.contents.count > Contract.maximumBodySize { throw tooLarge }
        return result.isComplete ? result.contents : nil
    }
}
