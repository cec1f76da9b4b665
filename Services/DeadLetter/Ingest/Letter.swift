import CarameloAMQP
import CarameloContract
import CarameloLanguages
import CarameloRuntime

/// A dead letter: a message that could not be processed, complete, with where, when and why it failed.
struct Letter: Sendable {
    let id: LetterID
    /// Where, when and why it failed.
    private(set) var line = LetterLine()
    /// The id of the replay in which it failed again, if any.
    let replay: String?
    /// The message with the headers it came with, and ours.
    private(set) var message: AMQPMessage

    /// The header that keeps a sender's own `CC`: as `CC` it would make the broker deliver copies.
    static let copiesHeader = "caramelo-cc"
    /// The header with the full length of a truncated body.
    static let lengthHeader = "caramelo-length"
    private static let truncatedSize = 64 << 10

    /// Reads a letter from the queue `dead-letters`, or from the store.
    ///
    /// Missing headers of ours fall back to the broker's `x-death`, then to defaults. So letters from other sources are
    /// stored too.
    init(_ message: AMQPMessage, exchange: String, routingKey: String) {
        var message = message
        message.keepUnpublished()
        self.message = message
        let death = message.headers.latestDeath
        let deathTime = death?["time"]?.time
        func text(_ header: String) -> String? { message.headers[header]?.text }
        // A foreign sender's headers may have any length.
        func name(_ header: String) -> String? { text(header).map { String($0.prefix(255)) } }
        let failedAt = text(FailureHeader.failedAt)
        line.queue = name(FailureHeader.queue) ?? death?["queue"]?.text ?? routingKey
        line.reason = name(FailureHeader.reason) ?? death?["reason"]?.text ?? "unknown"
        line.detail =
            text(FailureHeader.detail)
            ?? (death == nil ? "the message arrived without a reason" : "dead-lettered by the broker: \(line.reason)")
        line.at = failedAt.flatMap { Timestamp($0) } ?? deathTime ?? .now
        line.firstFailedAt = text(FailureHeader.firstFailedAt).flatMap { Timestamp($0) } ?? line.at
        line.attempts = max(0, message.headers[FailureHeader.attempts]?.int ?? death?["count"]?.int ?? 0)
        line.service = name(FailureHeader.service)
        line.firstError = text(FailureHeader.firstError)
        line.messageID = message.messageID
        line.login = Self.login(of: message)
        line.exchange = name(FailureHeader.exchange) ?? death?["exchange"]?.text ?? exchange
        line.routingKey = name(FailureHeader.routingKey) ?? death?["routing-keys"]?.first?.text ?? routingKey
        line.size = Self.length(of: message)
        replay = text(FailureHeader.replay)
        let messageID = message.messageID?.isEmpty == true ? nil : message.messageID
        let parts = [line.queue, messageID ?? failedAt ?? deathTime?.description ?? ""].map { Array($0.utf8) }
        id = text(FailureHeader.letter).flatMap { LetterID($0) } ?? LetterID(hashOf: parts + [message.body])
        line.id = id.description
    }

    /// The same letter with a random id. Otherwise identical letters without `message_id` would be deduplicated.
    var withRandomID: Letter {
        var message = message
        message.headers[FailureHeader.letter] = .text(LetterID(bits: .random(in: .min ... .max)).description)
        return Letter(message, exchange: line.exchange, routingKey: line.routingKey)
    }

    /// The letter with its body's packaging added to the error, unless the error already names it.
    var withPackagingHint: Letter {
        guard message.body.count <= OutgoingMessage.safeSize,
            !BodyCheck.problems(of: message.body, routingKey: line.routingKey).isEmpty,
            let packaging = BodyCheck.packaging(of: message.body, routingKey: line.routingKey),
            !line.detail.contains(packaging)
        else { return self }
        var letter = self
        letter.line.detail += "; the body \(packaging)"
        return letter
    }

    /// The sender's `user_id`, which a dead letter keeps in a header.
    static func login(of message: AMQPMessage) -> String? {
        guard let login = message.headers[FailureHeader.userID]?.text, !login.isEmpty else { return nil }
        return String(login.prefix(255))
    }

    static func length(of message: AMQPMessage) -> Int {
        max(message.body.count, message.headers[lengthHeader]?.int ?? 0)
    }

    /// The letter with its body truncated, if that is too large to be replayed. Otherwise one publisher could fill the
    /// broker's disk.
    var truncated: Letter {
        guard message.body.count > OutgoingMessage.safeSize else { return self }
        var letter = self
        letter.message.body = Array(message.body.prefix(Self.truncatedSize))
        letter.message.headers[Self.lengthHeader] = .int(Int64(line.size))
        letter.line.detail +=
            "; the first \(NumberFormat.count(Self.truncatedSize)) of its \(NumberFormat.count(line.size)) bytes are kept"
        return letter
    }

    /// The message to be stored, with all that is known of the letter in its headers.
    var stored: AMQPMessage {
        var stored = message
        stored.isPersistent = true
        if let copies = stored.headers.removeValue(forKey: "CC") { stored.headers[Self.copiesHeader] = copies }
        stored.headers["BCC"] = nil
        stored.headers[FailureHeader.letter] = .text(line.id)
        stored.headers[FailureHeader.queue] = .text(line.queue)
        stored.headers[FailureHeader.reason] = .text(line.reason)
        stored.headers[FailureHeader.detail] = .text(line.detail)
        stored.headers[FailureHeader.failedAt] = .text(line.at.description)
        stored.headers[FailureHeader.attempts] = .int(Int64(line.attempts))
        stored.headers[FailureHeader.exchange] = .text(line.exchange)
        stored.headers[FailureHeader.routingKey] = .text(line.routingKey)
        return stored
    }
}

extension Delivery {
    /// The message, without headers that its sender may have forged.
    ///
    /// A letter that our services published has no `x-death`. With that header, the broker dead-lettered the message
    /// and kept its routing key. If the key names one of our queues, the message was in a retry delay, and its headers
    /// are ours.
    ///
    /// Otherwise the headers are the sender's. Parts of `x-death` may be too, because RabbitMQ 3.10 adds to what a
    /// client wrote there. So one of our queues is accepted as the origin only if it is bound for the routing key: the
    /// sender could publish to it anyway.
    var trusted: AMQPMessage {
        guard message.headers["x-death"] != nil, !isFromOurselves, !Topology.isWorked(routingKey) else {
            return message
        }
        var message = message
        message.headers = message.headers.filter { !$0.key.hasPrefix("caramelo-") }
        guard let queue = message.headers.latestDeath?["queue"]?.text, Topology.isWorked(queue) else { return message }
        let source = Topology.source(of: queue, routingKey: routingKey)
        message.headers[FailureHeader.queue] = .text(source == nil ? routingKey : queue)
        message.headers[FailureHeader.exchange] = .text(source ?? exchange)
        message.headers[FailureHeader.routingKey] = .text(routingKey)
        return message
    }
}

extension AMQPTable {
    /// The first entry of `x-death`, which describes the latest time that the broker dead-lettered the message.
    fileprivate var latestDeath: AMQPTable? {
        guard case .table(let death) = self["x-death"]?.first, death["queue"]?.text != nil else { return nil }
        return death
    }
}

extension AMQPValue {
    fileprivate var first: AMQPValue? { if case .array(let values) = self { values.first } else { nil } }

    var time: Timestamp? {
        guard case .timestamp(let seconds) = self else { return nil }
        return Timestamp(milliseconds: Int64(min(seconds, 1 << 50)) * 1000)
    }
}
