import CarameloConnections
import Testing

@testable import CarameloAMQP
@testable import CarameloPostgres
@testable import CarameloRedis
@testable import CarameloSMTP

/// The URLs of all servers follow the same rules for passwords.
@Suite("Passwords in URLs")
struct PasswordTests {
    @Test(
        "need no escaping if the URL is unambiguous", arguments: ["a b", "a@b", "a:b", "[a]", "@:[ ]@"])
    func plain(_ password: String) throws {
        for address in try AMQPAddress.list("amqp://u:\(password)@h/v, amqps://u:\(password)@h:1/v\n") {
            #expect((address.user, address.password, address.host, address.vhost) == ("u", password, "h", "v"))
        }
        let redis = try RedisAddress(url: "redis://u:\(password)@h:1/2\r\n")
        #expect((redis.password, redis.description) == (password, "h:1/2"))
        let smtp = try SMTPServer(url: "smtp://u:\(password)@h?starttls=required\n")
        #expect((smtp.password, smtp.description) == (password, "h:25"))
        // The password is percent-encoded for libpq.
        let postgres = try PostgresURL("postgres://u:\(password)@h:1,i/d?user=a@b\n")
        let encoded = [" ": "%20", "@": "%40", ":": "%3A", "[": "%5B", "]": "%5D"]
        let expected = password.map { encoded[String($0)] ?? String($0) }.joined()
        #expect(postgres.text == "postgres://u:\(expected)@h:1,i/d?user=a@b")
    }

    @Test(
        "with an unescaped slash are refused, and the error explains the escape",
        arguments: [
            ("secret/12", "a / in user or password is written as %2F"), ("12/secret", "a / in user or password"),
            ("12/se?cret", "a / in user or password is written as %2F, a ? as %3F"),
            ("se@cret/1", "a / in user or password"), ("se@cret:1234/1", "a / in user or password"),
            ("5672/secret", "a / in user or password"),
        ])
    func slash(_ password: String, _ problem: String) {
        for error in errors(password, at: "h") + errors(password, at: "127.0.0.1:1") {
            #expect(error.contains(problem))
            #expect(!error.contains("cret") && !error.contains("12") && !error.contains("5672"))
        }
    }

    @Test("with # or ? are refused, except for PostgreSQL, because libpq accepts them")
    func marks() throws {
        for (mark, code) in [("#", "%23"), ("?", "%3F")] {
            for password in ["se\(mark)cret", "12\(mark)secret"] {
                let errors = errors(password, at: "h")
                #expect(errors.count == 3)
                #expect(errors.allSatisfy { $0.contains("a \(mark) ") && $0.contains(code) && !$0.contains("cret") })
                let text = try PostgresURL("postgres://u:\(password)@h/d").text
                #expect(text == "postgres://u:\(password.replacing(mark, with: code))@h/d")
            }
        }
    }

    @Test("need escaped commas only if commas separate the nodes' URLs")
    func comma() throws {
        for url in ["amqp://u:se,cret@h", "amqp://u:12,secret@h", "amqp://a,b"] {
            let error = #expect(throws: AMQPAddress.Invalid.self) { try AMQPAddress.list(url) }
            #expect(error?.description.contains("%2C") == true && error?.description.contains("cret") == false)
        }
        #expect(try RedisAddress(url: "redis://:a,b@h").password == "a,b")
        #expect(try PostgresURL("postgres://u:a,b@h/d").text == "postgres://u:a%2Cb@h/d")
    }

    @Test(
        "do not conflict with an @ in the vhost or database if the host is unambiguous",
        arguments: [
            "u:p@127.0.0.1/a@b", "u:p@[::1]:7/a@b", "localhost:7/a@b", "host/a@b", "u@host/a@b", "u:p@host:PORT/a@b",
        ])
    func path(_ rest: String) throws {
        #expect(try AMQPAddress(url: "amqp://" + rest.replacing("PORT", with: "5672")).vhost == "a@b")
        #expect(PostgresConnection.problem(inURL: "postgres://" + rest.replacing("PORT", with: "5432")) == nil)
    }

    /// The error message of each kind of URL that rejects the password.
    private func errors(_ password: String, at host: String) -> [String] {
        let login = "u:\(password)@\(host)"
        let attempts: [() throws -> Void] = [
            { _ = try AMQPAddress.list("amqp://\(login)/v") }, { _ = try RedisAddress(url: "redis://\(login)/1") },
            { _ = try SMTPServer(url: "smtp://\(login)") }, { _ = try PostgresURL("postgres://\(login)/d") },
        ]
        return attempts.compactMap { attempt in
            do { try attempt() } catch { return "\(error)" }
            return nil
        }
    }
}
