/// Questions about recipients, which distinguish invalid addresses from a server that refuses this client. A question
/// starts a mail transaction and aborts it after RCPT, so no mail is sent.
extension SMTPClient {
    /// A refusal or deferral at RCPT, which a question can reproduce.
    package struct RecipientRefusal: Sendable {
        package let recipient: MailAddress
        /// Whether the reply names a policy of the server as its cause.
        package let isPolicy: Bool
    }

    /// Whether the server accepts any of these recipients; `nil` if that can't be determined.
    package func acceptsAny(of recipients: [MailAddress], from sender: MailAddress) async -> Bool? {
        guard let connection = try? await borrow(.high) else { return nil }
        let isAccepted = try? await connection.acceptsAny(of: recipients, from: sender)
        pool.endSending(connection, isUsable: isAccepted != nil)
        return isAccepted
    }

    /// Records the result of an attempt. A deferral becomes final if ``RecipientHistory`` has a proof that the refusal
    /// concerns only the recipient.
    /// - Parameter mayGiveUp: whether to try that proof.
    func review(_ result: SMTPResult, of mail: Mail, on connection: SMTPConnection, mayGiveUp: Bool) async -> SMTPResult
    {
        let (address, sender) = (mail.to.address, mail.from.address)
        if result == .sent { recipients.recordAcceptance(of: address) }
        guard result != .sent, let dialogue = await connection.dialogue, dialogue.stage == .recipient else {
            lastRefusal = nil
            return result
        }
        lastRefusal = RecipientRefusal(recipient: address, isPolicy: RefusalCause.isPolicy(dialogue.text))
        guard case .deferred(let reply) = result, dialogue.isRecipientRefused else { return result }
        recipients.recordRefusal(of: address, reply: reply)
        guard mayGiveUp, let proof = recipients.proof(against: address, reply: reply, sender: sender),
            await connection.confirms(proof, from: sender)
        else { return result }
        recipients.forgetRefusal(of: address)
        return .refused(.recipient(reply))
    }
}
