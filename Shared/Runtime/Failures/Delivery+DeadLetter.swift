import CarameloAMQP
import CarameloContract

extension Delivery {
    /// The whole message as a dead letter.
    /// - Parameters:
    ///   - reason: why, as one `snake_case` word.
    ///   - detail: why, for people.
    ///   - service: the service that gives up on it.
    func deadLetter(reason: String, detail: String, by service: String) -> OutgoingMessage {
        var detail = detail
        // Some encodings can't be recognised from the body, so name the declared one. Unknown names are not quoted:
        // each would count as a new kind of error.
        if reason == Unreadable.Reason.notUTF8.rawValue, Packaging.of(message.body) == nil,
            let encoding = message.contentEncoding,
            ["br", "bzip2", "deflate", "gzip", "iso-8859-1", "lz4", "snappy", "utf-16", "windows-1252", "zstd"]
                .contains(encoding.lowercased())
        {
            detail += "; its content_encoding is '\(encoding.lowercased())'"
        }
        var letter = copyRecordingFailure(detail)
        letter.headers[FailureHeader.queue] = .text(queue)
        letter.headers[FailureHeader.service] = .text(service)
        letter.headers[FailureHeader.reason] = .text(reason)
        letter.headers[FailureHeader.detail] = .text(String(detail.prefix(500)))
        return OutgoingMessage(to: Exchange.deadLetters, routingKey: queue, message: letter.trimmedToFrame)
    }
}

/// Why the runtime itself makes a message a dead letter.
package enum DeadLetterReason {
    /// Its last attempt failed, too.
    package static let exhausted = "retries_exhausted"
    /// Its handling started several times and never ended.
    package static let killedConsumer = "killed_consumer"
    /// No replica had a handler for its routing key.
    package static let unknownCommand = "unknown_command"
    /// Its queue is not bound for its routing key.
    static let wrongRoutingKey = "wrong_routing_key"
}
