import CarameloContract
import CarameloRuntime

/// One generation of the log, which is one RabbitMQ stream. The registry stores it as JSON.
///
/// A stream can only be deleted whole. So a compaction copies the letters that have not expired into a new stream, the
/// next generation.
struct LogGeneration: Codable, Equatable, Sendable {
    /// From format 2 on, the registered name ends with this suffix, but the stream's name does not. A release that
    /// knows only format 1 thus finds no stream and waits, instead of misreading or corrupting the log.
    private static let format2Suffix = ".of-a-newer-version"

    /// The name in the registry.
    let queue: String
    /// The previous generation's registered name. Empty for the first generation.
    let after: String
    /// The position of its first record. A position is `base` plus the stream offset, and is unique across generations.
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

    /// Whether the stream has format 1. It then accepts only markers and a seal.
    var isFormat1: Bool { !queue.hasSuffix(Self.format2Suffix) }
}
