import CarameloMailServer
import Testing

@testable import CarameloSMTP

@Suite("Sending", .enabled(if: canUseServer, serverIsMissing))
struct SendingTests {
    @Test("A mail arrives with its headers and contents intact")
    func arrives() async throws {
        let server = try MailServer()
        defer { server.stop() }
        let text = "¡Hola, Juan! Su reserva está confirmada.\n\n.\n..dos\nTotal: $ 395.600 \n"
        let sent = try mail(subject: "Reserva 1042 a San Andrés: confirmada", text: text)
        #expect(try await connect(server).send(sent) == .sent)
        let received = try #require(try server.report().mails.first)
        #expect(received.mailFrom == "bookings@example.com" && received.recipient == "juan@example.com")
        #expect(received.fromName == "Caramelo" && received.from == "bookings@example.com")
        #expect(received.toName == "Juan Pérez" && received.to == "juan@example.com" && received.recipientCount == 1)
        #expect(received.subject == "Reserva 1042 a San Andrés: confirmada")
        #expect(received.messageID == "<request-1.confirmed@example.com>")
        #expect(received.date == "2026-11-21T10:00:00+00:00")
        #expect(received.autoSubmitted == "auto-generated")
        #expect(received.type == "multipart/alternative")
        #expect(received.parts.map(\.type) == ["text/plain", "text/html"])
        #expect(received.parts.map(\.text) == [text, "<p>\(text)</p>\n"])
        #expect(received.parts.allSatisfy { $0.charset == "utf-8" && $0.language == "es" })
        #expect(received.defects == [] && received.bareLineEnds == 0 && received.longestLine <= 78)
    }

    @Test(
        "A name or subject cannot inject headers or recipients",
        arguments: [
            "Juan\r\nBcc: thief@example.com", "Juan\r\n\r\nText", "Juan\nPérez", "x\u{2028}y", "a\0b",
            "Pérez, Juan <a@b>", "\"Juan\"", "=?utf-8?q?=0D=0ABcc:_x?=", "Juan (El Rápido)", "a@b.c, d", "",
            String(repeating: "ñandú 😀 ", count: 25), String(repeating: "a", count: 200), "日本 太郎", "\u{202E}nauJ",
        ])
    func names(_ name: String) async throws {
        let server = try MailServer()
        defer { server.stop() }
        #expect(try await connect(server).send(try mail(name: name, subject: name)) == .sent)
        let received = try #require(try server.report().mails.first)
        #expect(received.recipientCount == 1 && received.to == "juan@example.com")
        #expect(received.toName == name.onOneLine)
        #expect(received.subject == name.onOneLine)
        #expect(
            received.headers == [
                "Date", "From", "To", "Subject", "Message-ID", "Auto-Submitted", "MIME-Version", "Content-Type",
            ])
        #expect(received.defects == [] && received.longestLine <= 78)
    }

    @Test("Many mails go over one connection, also by STARTTLS", arguments: [false, true])
    func oneConnection(isEncrypted: Bool) async throws {
        let server = try MailServer(isEncrypted ? #"{"starttls": "required"}"# : "{}")
        defer { server.stop() }
        let connection = try connect(server, option: isEncrypted ? "?starttls=required" : "")
        try await connection.check()
        for number in 1...20 { #expect(try await connection.send(try mail(id: "\(number)")) == .sent) }
        let report = try server.report()
        #expect(report.connections == 1)
        #expect(report.mails.map(\.messageID) == (1...20).map { "<\($0)@example.com>" })
        #expect(report.mails.allSatisfy { $0.isEncrypted == isEncrypted })
    }

    @Test("A refused mail does not affect later mails")
    func refused() async throws {
        let server = try MailServer()
        defer { server.stop() }
        let connection = try connect(server)
        #expect(try await connection.send(try mail()) == .sent)
        let refused = try await connection.send(try mail(to: "refused@example.com"))
        #expect(refused == .refused(.recipient("550-5.1.1 no such user 550 5.1.1 here")))
        #expect(try await connection.send(try mail()) == .sent)
        let later = try await connection.send(try mail(to: "later@example.com"))
        #expect(later == .deferred("451 4.2.0 try again later"))
        let unwanted = try await connection.send(try mail(to: "unwanted@example.com"))
        #expect(unwanted == .refused(.content("554 5.6.0 unwanted content")))
        #expect(try await connection.send(try mail()) == .sent)
    }

    @Test("Addresses that are not ASCII need SMTPUTF8", arguments: [false, true])
    func beyondASCII(hasUTF8: Bool) async throws {
        let server = try MailServer(#"{"utf8": \#(hasUTF8)}"#)
        defer { server.stop() }
        let connection = try connect(server)
        for address in ["josé@example.com", "jose@españa.example"] {
            let result = try await connection.send(try mail(to: address))
            if hasUTF8 {
                #expect(result == .sent)
                #expect(try server.report().mails.last?.to == address)
            } else {
                #expect(
                    result
                        == .refused(
                            .recipient("the address is not ASCII, and the server does not support SMTPUTF8")))
            }
        }
        #expect(try await connection.send(try mail()) == .sent)
        #expect(try server.report().connections == 1)
    }
}
