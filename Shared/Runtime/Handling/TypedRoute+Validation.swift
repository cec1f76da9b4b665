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
            return .valid(Received(try unpackAndRead(delivery.body), delivery, publisher: publisher, logins: logins))
        } catch {
            return .refused(route.refuse(delivery, error))
        }
    }

    /// Decodes a body, unpacking it if the sender's library has packed it.
    private func unpackAndRead(_ body: [UInt8]) throws(CommandError) -> Message {
        do throws(CommandError) {
            return try decode(body)
        } catch {
            guard mayBeAnEnvelope(refusedWith: error), let contents = Unpacking.command(in: body) else { throw error }
            return try decode(contents)
        }
    }

    /// A command that has all of its required fields is no envelope, whatever its unknown fields look like.
    private func mayBeAnEnvelope(refusedWith error: CommandError) -> Bool {
        guard route.kind == .command, case .invalid(let problems) = error else { return true }
        return problems.contains { $0.code != .notAllowed } || (try? read(emptyObject)) != nil
    }

    private func decode(_ body: [UInt8]) throws(CommandError) -> Message {
        // PHP encodes an empty associative array as `[]`, so a query with that body counts as `{}`.
        let isEmptyList = route.kind == .query && body.lazy.filter { $0 > 0x20 }.elementsEqual("[]".utf8)
        return try read(isEmptyList ? emptyObject : body)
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
