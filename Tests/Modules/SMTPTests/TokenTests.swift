import CarameloMailServer
import Foundation
import Testing

@testable import CarameloSMTP

@Suite("Logins by OAuth")
struct TokenTests {
    @Test("use the current contents of the token file", .enabled(if: canUseServer, serverIsMissing))
    func renewal() async throws {
        let server = try MailServer(#"{"token": ["me@example.com", "second"], "starttls": "required"}"#)
        defer { server.stop() }
        let file = FileManager.default.temporaryDirectory.appending(path: "token-\(UUID())").path
        defer { try? FileManager.default.removeItem(atPath: file) }
        let address = try SMTPServer(
            url: "smtp://me%40example.com@127.0.0.1:\(server.port)", authorities: server.authorities, tokenFile: file)
        let client = SMTPClient(server: address, connections: 8)
        let missing = await #expect(throws: SMTPUnavailable.self) { try await client.check() }
        #expect(missing?.description == "the token file \(file) can't be read")
        for wrong in ["", #"{"access_token":"first"}"#, "first\nfirst", "first\n"] {
            try wrong.write(toFile: file, atomically: true, encoding: .utf8)
            let error = await #expect(throws: SMTPUnavailable.self) { try await client.send(try mail()) }
            #expect(error?.description.contains("first") == false)
        }
        try "second\n".write(toFile: file, atomically: true, encoding: .utf8)
        try await client.check()
        #expect(try await client.send(try mail()) == .sent)
        let received = try server.report().mails
        #expect(received.map(\.login) == ["me@example.com"] && received.allSatisfy(\.isEncrypted))
    }

    @Test("close the connection of the previous token", .enabled(if: canUseServer, serverIsMissing))
    func connections() async throws {
        let server = try MailServer(#"{"token": ["me", "1", "2", "3", "4"], "most_connections": 2}"#)
        defer { server.stop() }
        let file = FileManager.default.temporaryDirectory.appending(path: "token-\(UUID())").path
        defer { try? FileManager.default.removeItem(atPath: file) }
        let address = try SMTPServer(url: "smtp://me@127.0.0.1:\(server.port)?starttls=never", tokenFile: file)
        let connection = SMTPConnection(server: address, timeouts: SMTPTimeouts())
        for token in 1...4 {
            try "\(token)".write(toFile: file, atomically: true, encoding: .utf8)
            #expect(try await connection.send(try mail()) == .sent)
        }
    }

    @Test("need a user, no password, and encryption unless it is switched off")
    func urls() throws {
        #expect(try SMTPServer(url: "smtp://me@mail", tokenFile: "token").encryption == .required)
        for url in ["smtp://mail", "smtp://me:word@mail", "smtp://me@mail?starttls=opportunistic"] {
            #expect(throws: SMTPServer.Invalid.self) { try SMTPServer(url: url, tokenFile: "token") }
        }
    }
}
