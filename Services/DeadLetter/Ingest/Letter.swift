import CarameloAMQP
import CarameloContract
import CarameloLanguages
import CarameloRuntime

/// A dead letter: a message that could not be processed, together with the details of its failure.
struct Letter: Sendable {
    let id: LetterID
    /// Where, when and why the message failed.
    private(set) var line = LetterLine()
    /// The id of the replay in which the message failed again, if any.
    let replay: String?
    /// The message, with the sender's headers and Caramelo's headers.
    private(set) var message: AMQPMessage

    /// The header that stores the sender's `CC` header. Under its original name, that header would make the broker
    /// deliver copies.
    static let copiesHeader = "caramelo-cc"
    /// The header with the full length of a truncated body.
    static let lengthHeader = "caramelo-length"
    /// The number of bytes that are kept of a truncated body.
    private static let truncatedSize = 64 << 10

    /// Reads a letter from the queue `dead-letters`, or from the store.
    ///
    /// If Caramelo's headers are missing, the values come from the broker's `x-death` header or from defaults, so that
    /// letters from other sources can also be stored.
    init(_ message: AMQPMessage, exchange: String, routingKey: String) {
        var message = message
        message.saveUnpublishedProperties()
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

    /// A copy with a random id, which keeps identical letters without a `message_id` from being deduplicated.
    var withRandomID: Letter {
        var message = message
        message.headers[FailureHeader.letter] = .text(LetterID(bits: .random(in: .min ... .max)).description)
        return Letter(message, exchange: line.exchange, routingKey: line.routingKey)
    }

    /// A copy whose error also describes the packaging of an invalid body, unless the error already does so.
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

    /// The sender's `user_id`, or else the name in its routing key. A dead letter keeps both in headers.
    static func login(of message: AMQPMessage) -> String? {
        let nameInKey = message.headers[FailureHeader.routingKey]?.text.flatMap(RouteTable.find)?.publisher
        guard let login = message.headers[FailureHeader.userID]?.text ?? nameInKey, !login.isEmpty else { return nil }
        return String(login.prefix(255))
    }

    /// Returns the size that the body had before any truncation.
    static func length(of message: AMQPMessage) -> Int {
        max(message.body.count, message.headers[lengthHeader]?.int ?? 0)
    }

    /// A copy whose body is truncated if it is too large to replay. Without this limit, one publisher could fill the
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

    /// The message to store in the log, with the letter's id and failure details in its headers.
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
    /// The message without the headers that its sender may have forged.
    ///
    /// A letter that a Caramelo service published has no `x-death` header. If the header is present, the broker
    /// dead-lettered the message and kept its routing key. If that key is the name of a Caramelo queue, the message has
    /// passed through a retry queue, so a Caramelo service wrote its headers.
    ///
    /// In all other cases the sender wrote the headers. The sender may even have written parts of `x-death`, because
    /// RabbitMQ 3.10 extends a client's value. A Caramelo queue is therefore accepted as the origin only if the queue
    /// is bound for the routing key, in which case the sender could publish to that queue anyway.
    var trusted: AMQPMessage {
        guard message.headers["x-death"] != nil, !isFromDefaultExchange, !Topology.isWorked(routingKey) else {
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
