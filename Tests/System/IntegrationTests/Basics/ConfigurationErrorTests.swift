import CarameloSupport
import Testing

@Suite("An invalid setting", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct ConfigurationErrorTests {
    @Test(
        "makes the service exit with status 78 and log one line that names the variable but no secret", .serialized,
        arguments: [
            ("pricing", "AMQP_URL", "http://localhost"), ("stats", "AMQP_URL", "amqp://u:se%zzcret@h"),
            ("booking-intake", "DATABASE_URL", "postgres://h:port/x"), ("stats", "REDIS_URL", "redis+tls://127.0.0.1"),
            ("notifier", "HTTP_PORT", "65536"), ("pricing", "HTTP_HOST", "999.999.999.999"),
            ("pricing", "HTTP_HOST", "192.0.2.1"), ("notifier", "SMTP_URL", "nonsense"),
            ("dead-letter", "LOG_LEVEL", "loud"), ("dead-letter", "HTTP_ADMIN_TOKEN", "short secret"),
            ("pricing", "LOG_FORMAT", "xml"), ("pricing", "FAST_RETRY", "yes"),
            ("candy-accounting", "CANDY_MAX_AGE", "-1"), ("candy-accounting", "CANDIES_PER_CHILD", "3.5"),
            ("pricing", "AMQP_URL", "amqp://u:12/secret@127.0.0.1"),
            ("stats", "REDIS_URL", "redis://:12#secret@127.0.0.1"),
            ("booking-intake", "DATABASE_URL", "postgres://u:12/secret@127.0.0.1/x"),
            ("notifier", "SMTP_URL", "smtp://u:secret@127.0.0.1?starttls=opportunistic"),
            ("dead-letter", "HTTP_TRUSTED_PROXIES", "proxy.example.com"),
            ("candy-accounting", "CANDY_COST", "x"), ("stats", "REPORT_TIME_ZONE", "America/Macondo"),
            ("pricing", "TLS_CA_FILE", "/no/such/file"), ("stats", "TLS_CERT_FILE", "/no/such/file"),
            ("booking-intake", "TLS_KEY_FILE", "/dev/null"), ("booking-intake", "PUBLISH_BOOKING_CHANGED", "0"),
            ("dead-letter", "HTTP_USER_HEADER", "X-Forwarded-User"),
        ])
    func settings(service: String, variable: String, value: String) async throws {
        // If the service wrongly accepts the setting, it finds no server at these addresses.
        let defaults = [
            "HTTP_PORT": "0", "AMQP_URL": "amqp://127.0.0.1:1/", "DATABASE_URL": "postgres://127.0.0.1:1/none",
            "REDIS_URL": "redis://127.0.0.1:1",
        ]
        let result = try await run(
            TestEnvironment.binaries + "/" + service, [], environment: defaults.merging([variable: value]) { $1 })
        let output = result.output + result.errors
        #expect(result.status == 78 && output.split(separator: "\n").count == 1, "\(output)")
        #expect(output.contains(variable) && !output.contains("cret"), "\(output)")
    }
}
