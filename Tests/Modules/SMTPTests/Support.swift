import CarameloMailServer
import Testing

@testable import CarameloSMTP

/// Whether to run the tests that need a mail server. They run only when a filter selects them, because the client's
/// timeouts would expire while the tests of all other modules occupy the threads.
let canUseServer = MailServer.isInstalled && CommandLine.arguments.contains { $0.hasPrefix("--filter") }
/// Shown for the suites that are skipped.
let serverIsMissing = Comment(rawValue: MailServer.hint + ", and a run of its own: swift test --filter SMTPTests")

/// Creates a single connection to a test server.
/// - Parameters:
///   - login: the URL's `user:password@`, or an empty string.
///   - option: the URL's query, such as `?starttls=never`.
///   - timeouts: how long the server may take.
func connect(
    _ server: MailServer, scheme: String = "smtp", login: String = "", option: String = "", isTrusted: Bool = true,
    clientName: String? = nil, timeouts: SMTPTimeouts = SMTPTimeouts()
) throws -> SMTPConnection {
    let server = try SMTPServer(
        url: "\(scheme)://\(login)127.0.0.1:\(server.port)\(option)", authorities: isTrusted ? server.authorities : nil,
        clientName: clientName)
    return SMTPConnection(server: server, timeouts: timeouts)
}

/// Creates a client with a connection pool for a test server.
func client(
    _ server: MailServer, connections: Int = 8, timeouts: SMTPTimeouts = SMTPTimeouts(silenceTimeout: .seconds(100))
) throws -> SMTPClient {
    let address = try SMTPServer(url: "smtp://127.0.0.1:\(server.port)")
    return SMTPClient(server: address, connections: connections, timeouts: timeouts)
}

/// Creates a sample mail.
func mail(
    to address: String = "juan@example.com", name: String = "Juan Pérez", subject: String = "Reserva a San Andrés",
    text: String = "Hola\n", id: String = "request-1.confirmed"
) throws -> Mail {
    Mail(
        from: try #require(Mailbox("Caramelo <bookings@example.com>")),
        to: Mailbox(name: name, address: try #require(MailAddress(address))), subject: subject, text: text,
        html: "<p>\(text)</p>\n", language: "es", id: id, date: 1_795_255_200)
}
