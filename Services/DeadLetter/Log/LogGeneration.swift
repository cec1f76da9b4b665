import CarameloContract
import CarameloRuntime

/// One generation of the log, which is one RabbitMQ stream. The registry stores this value as JSON.
///
/// Individual messages can't be deleted from a stream. A compaction therefore copies the unexpired letters to a new
/// stream, which is the next generation.
struct LogGeneration: Codable, Equatable, Sendable {
    /// The suffix by which the registry tells a generation of format 2 from one of format 1. The stream's actual name
    /// lacks the suffix.
    private static let format2Suffix = ".of-a-newer-version"

    /// The name in the registry.
    let queue: String
    /// The previous generation's registered name. Empty for the first generation.
    let after: String
    /// The position of the generation's first record. A position is `base` plus the stream offset, and is unique across
    /// generations.
    var base: Int
    /// When the generation was created.
    let since: Timestamp

    /// A new generation with a random name.
    init(after: String) {
        queue = QueueName.deadLetterStore + "." + MessageID.random().prefix(8) + Self.format2Suffix
        self.after = after
        base = 0
        since = .now
    }

    var stream: String { isFormat1 ? queue : String(queue.dropLast(Self.format2Suffix.count)) }

    /// Whether the stream has format 1. Only markers and a seal may be appended to such a stream.
    var isFormat1: Bool { !queue.hasSuffix(Self.format2Suffix) }
}
