import CarameloContract

/// The result of validating a command or query: either the decoded message for its handler, or the disposition that
/// refuses the message.
package enum ValidationResult<Message: Sendable>: Sendable {
    case valid(Received<Message>)
    case refused(Disposition)
}

extension TypedRoute {
    /// Checks the `reply_to` of a message, and unpacks and decodes its body. Nothing is stored or published.
    /// - Parameter publisher: the publisher name in the routing key.
    package func receive(
        _ delivery: Delivery, publisher: String?, logins: (any KnownLogins)?
    ) -> ValidationResult<Message> {
        let delivery = delivery.checkingReplyAddress(publisher: publisher, logins: logins)
        do throws(CommandError) {
            let decoded = try unpackAndRead(delivery.body)
            var received = Received(decoded.message, delivery, publisher: publisher, logins: logins)
            received.ignored = decoded.ignored
            received.contents = decoded.body
            return .valid(received)
        } catch {
            return .refused(route.refuse(delivery, error))
        }
    }

    private typealias Decoded = (message: Message, ignored: [String], body: [UInt8])

    /// Decodes a body, unpacking it if the sender's library has packed it.
    private func unpackAndRead(_ body: [UInt8]) throws(CommandError) -> Decoded {
        let plain: Decoded
        do throws(CommandError) {
            plain = try decodeBody(body)
        } catch {
            guard let contents = Unpacking.command(in: body) else { throw error }
            return try decodeBody(contents)
        }
        // A body that decodes with ignored fields may still be an envelope around the real message.
        guard !plain.ignored.isEmpty, mayBeAnEnvelope, let contents = Unpacking.command(in: body) else { return plain }
        return try decodeBody(contents)
    }

    /// Whether an envelope could itself decode as a valid message. That is assumed for all queries, and is true for
    /// commands without a required field.
    private var mayBeAnEnvelope: Bool { route.kind == .query || (try? read(emptyObject)) != nil }

    private func decodeBody(_ body: [UInt8]) throws(CommandError) -> Decoded {
        // PHP encodes an empty associative array as `[]`, so a query with that body counts as `{}`.
        let body = route.kind == .query && body.lazy.filter({ $0 > 0x20 }).elementsEqual("[]".utf8) ? emptyObject : body
        let message = try read(body)
        return (message, try route.kind.ignoredFields(in: body, readAs: message, key: route.key), body)
    }
}

private let emptyObject = Array("{}".utf8)

extension Route {
    func refuse(_ delivery: Delivery, _ refusal: CommandReply) -> Disposition {
        kind == .command ? .reply(delivery, refusal) : .done(replies: Reply.to(delivery, refusal))
    }

    /// A command that can't be read becomes a dead letter, even if its sender gets a reply.
    func refuse(_ delivery: Delivery, _ error: CommandError) -> Disposition {
        guard kind == .command, case .unreadable(let problem) = error else { return refuse(delivery, error.reply) }
        return .deadLetter(
            reason: problem.reason.rawValue, detail: problem.detail, replies: Reply.to(delivery, error.reply))
    }
}
