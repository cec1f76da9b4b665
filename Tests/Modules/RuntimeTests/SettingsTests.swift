import CarameloAMQP
import CarameloConnections
import CoreMetrics
import Logging
import Testing

@testable import CarameloRuntime

@Suite("Settings")
struct SettingsTests {
    private func settings(_ values: [String: String]) throws -> Settings {
        try Settings(defaultPort: 8081, environment: { values[$0] })
    }

    @Test("have the contract's defaults")
    func defaults() throws {
        let settings = try settings([:])
        #expect(settings.broker.map(\.vhost) == ["/"])
        #expect((settings.httpHost, settings.httpPort) == ("127.0.0.1", 8081))
        #expect((settings.logLevel, settings.logsJSON, settings.fastRetry) == (.info, false, false))
        #expect(!settings.checksTopology)
        #expect(settings.files == TLSFiles())
    }

    @Test("lose the trailing line breaks that files add")
    func lineBreaks() throws {
        let settings = try settings([
            "AMQP_URL": "amqp://u:p@h/v\n", "HTTP_PORT": "1\r\n", "LOG_FORMAT": "json\n", "HTTP_HOST": "\n",
            "HTTP_ADMIN_TOKEN": "a\nb\n\n",
        ])
        #expect(settings.broker.map(\.vhost) == ["v"])
        #expect((settings.httpHost, settings.httpPort, settings.logsJSON) == ("127.0.0.1", 1, true))
        #expect(settings.text("HTTP_ADMIN_TOKEN", default: "") == "a\nb")
    }

    @Test("name the variable that is wrong")
    func wrong() {
        for (variable, value) in [
            ("HTTP_PORT", "x"), ("LOG_FORMAT", "yaml"), ("AMQP_URL", "amqp://a,b"), ("AMQP_TOPOLOGY", "maybe"),
            ("TLS_CA_FILE", "/no/such/file"),
        ] {
            #expect { try settings([variable: value]) } throws: { ($0 as? ConfigurationError)?.variable == variable }
        }
    }
}

@Suite("Metrics text")
struct PrometheusTests {
    @Test("has Prometheus's exposition format")
    func text() {
        let registry = PrometheusRegistry()
        registry.makeCounter(label: "a.b", dimensions: [("queue", "q\"1\"")]).increment(by: 2)
        registry.makeTimer(label: "t", dimensions: []).recordNanoseconds(20_000_000)
        registry.makeMeter(label: "g", dimensions: []).set(1.5)
        let lines = registry.text().split(separator: "\n")
        #expect(lines.contains("# TYPE a_b_total counter"))
        #expect(lines.contains(#"a_b_total{queue="q\"1\""} 2"#))
        #expect(lines.contains("g 1.5"))
        #expect(lines.contains(#"t_seconds_bucket{le="0.01"} 0"#))
        #expect(lines.contains(#"t_seconds_bucket{le="0.025"} 1"#))
        #expect(lines.contains(#"t_seconds_bucket{le="+Inf"} 1"#))
        #expect(lines.contains("t_seconds_count 1"))
    }
}
