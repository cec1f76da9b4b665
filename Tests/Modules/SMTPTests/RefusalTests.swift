import CarameloMailServer
import Testing

@testable import CarameloSMTP

/// The replies use the wording of Postfix, Exim, Sendmail, Exchange and Gmail.
@Suite("Refusals")
struct RefusalTests {
    private func classify(_ reply: String, after command: String) throws -> SMTPResult {
        var dialogue = SMTPDialogue()
        dialogue.start()
        dialogue.sent("EHLO host")
        dialogue.received("250 mail.example.com")
        dialogue.sent(command)
        dialogue.received(reply)
        return try dialogue.classify(failure: "refused", isTimeout: false)
    }

    @Test(
        "at RCPT with a permanent code are left to the caller, whatever their wording",
        arguments: [
            "550 5.1.1 <a@b>: Recipient address rejected: User unknown in relay recipient table",
            "501 5.1.3 Bad recipient address syntax", "556 5.1.10 Recipient address has null MX",
            "550 Unrouteable address", "554 5.7.1 <a@b>: Relay access denied", "550 5.1.2 Relay not allowed.",
            "550 5.4.5 Daily user sending limit exceeded", "550 Konto gesperrt",
        ])
    func recipient(_ reply: String) throws {
        #expect(try classify(reply, after: "RCPT TO:<a@b>") == .refused(.recipient(reply)))
    }

    @Test(
        "at RCPT defer the mail if they are temporary, or if the mailbox is full",
        arguments: [
            "450 4.7.25 Client host rejected: cannot find your hostname, [192.0.2.1]", "452 4.2.2 Mailbox full",
            "552 5.2.2 <a@b>: Recipient address rejected: Mailbox full", "550 5.2.2 Over quota", "552 Over quota",
        ])
    func later(_ reply: String) throws {
        #expect(try classify(reply, after: "RCPT TO:<a@b>") == .deferred(reply))
    }

    @Test(
        "that ask for fewer mails throttle the client",
        arguments: [
            "432 4.3.2 Concurrent connections limit exceeded", "432 4.3.2 STOREDRV.ClientSubmit; sender thread limit",
            "454 Throttling failure: Maximum sending rate exceeded", "450 4.7.1 Error: too much mail from 192.0.2.1",
            "421 4.4.2 Message submission rate for this client has exceeded the configured limit",
            "452 4.3.2 Connection rate limit exceeded",
        ], ["MAIL FROM:<x@y>", "RCPT TO:<a@b>", "DATA"])
    func throttling(_ reply: String, command: String) throws {
        #expect(try classify(reply, after: command) == .throttled(reply, affectsAll: command.hasPrefix("MAIL")))
    }

    @Test(
        "that concern one recipient, or last for hours, do not throttle the client",
        arguments: [
            "450 4.2.1 The user you are trying to contact is receiving mail at a rate that prevents more messages",
            "450 4.2.1 Rate limit exceeded", "451 4.7.1 Greylisted: new senders are throttled",
            "452 4.2.2 Mailbox full",
            "450 4.7.1 <a@b>: Recipient address rejected: rate limit", "451 <throttle@example.com> try later",
            "454 Throttling failure: Daily message quota exceeded", "451 4.3.0 Temporary failure",
            "421 4.7.0 Try again later", "421 4.2.1 Mailbox busy",
        ])
    func notThrottling(_ reply: String) throws {
        #expect(try classify(reply, after: "RCPT TO:<a@b>") == .deferred(reply))
    }

    @Test("after DATA are permanent only if they name the size or the format")
    func content() throws {
        for reply in ["552 5.3.4 Message too big", "550 5.6.0 bad"] {
            #expect(try classify(reply, after: "DATA") == .refused(.content(reply)))
        }
        for reply in [
            "550 5.4.5 Daily SMTP relay limit exceeded", "452 4.3.1 Insufficient system storage", "552 full",
            "554 Message rejected: Email address is not verified. The following identities failed the check in region X",
            "550 5.1.90 Your message can't be sent because you've reached your daily limit for message recipients",
            "554 5.2.0 STOREDRV.Submission.Exception:SendAsDeniedException.MapiExceptionSendAsDenied; Failed to process",
            "550 5.7.26 This mail has been blocked because the sender is unauthenticated.",
            "550 5.7.23 The message was rejected because of Sender Policy Framework violation",
            "550 5.7.501 Access denied, spam abuse detected from your IP",
            "550 5.7.60 SMTP; Client does not have permissions to send as this sender",
            "554 5.2.0 STOREDRV.Submission.Exception:SubmissionQuotaExceededException",
            "550 The from address does not match a verified Sender Identity",
            "554 5.7.1 Spam message rejected", "554 no", "550 5.4.6 Unusual sending activity detected",
            "550 5.2.251 Sender throttled", "554 5.2.0 STOREDRV.Submission.Exception:OutboundSpamException",
        ] {
            #expect(try classify(reply, after: "DATA") == .deferred(reply), "\(reply)")
        }
    }

    @Test(
        "of an unqualified client name are reported, and a qualified name is accepted",
        .enabled(if: canUseServer, serverIsMissing))
    func clientName() async throws {
        let server = try MailServer(#"{"needs_domain": true}"#)
        defer { server.stop() }
        for (name, isAccepted) in [("notifier", false), ("mail.example.com", true), ("[192.0.2.1]", true)] {
            let result = try await connect(server, clientName: name).send(try mail())
            if isAccepted {
                #expect(result == .sent)
                #expect(try server.report().mails.last?.clientName == name)
            } else {
                let reply = "504 5.5.2 <notifier>: Helo command rejected: need fully-qualified hostname"
                #expect(result == .refused(.recipient(reply)))
            }
        }
    }
}
