import NIOHTTP1
import Testing

@testable import CarameloRuntime

@Suite("Trace context")
struct TraceContextTests {
    private let valid = "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01"

    @Test("is read and written in the W3C format")
    func reading() throws {
        let traceContext = try #require(TraceContext(traceparent: valid, tracestate: "a=1"))
        #expect(traceContext.traceID == 0x4bf9_2f35_77b3_4da6_a3ce_929d_0e0e_4736)
        #expect(traceContext.spanID == 0x00f0_67aa_0ba9_02b7)
        #expect(traceContext.isSampled)
        #expect(traceContext.state == "a=1")
        #expect(traceContext.traceparent == valid)
        #expect(TraceContext(traceparent: valid.dropLast(2) + "02", tracestate: nil)?.isSampled == false)
        #expect(TraceContext(traceparent: valid, tracestate: String(repeating: "a", count: 513))?.state == nil)
        // A later version may append fields.
        #expect(TraceContext(traceparent: "cc" + valid.dropFirst(2) + "-more", tracestate: nil)?.traceparent == valid)
    }

    @Test(
        "is rejected if it is malformed",
        arguments: [
            "", "00", "4bf92f3577b34da6a3ce929d0e0e4736", "00-4BF92F3577B34DA6A3CE929D0E0E4736-00f067aa0ba902b7-01",
            "ff-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01",
            "00-00000000000000000000000000000000-00f067aa0ba902b7-01",
            "00-4bf92f3577b34da6a3ce929d0e0e4736-0000000000000000-01",
            "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01-more",
            "cc-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01more",
            "00-4bf92f3577b34da6a3ce929d0e0e473é-0f067aa0ba902b7-01",
            "00_4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01",
        ])
    func refusing(text: String) { #expect(TraceContext(traceparent: text, tracestate: nil) == nil) }
}

@Suite("Tracing settings")
struct TracingSettingsTests {
    private func settings(_ values: [String: String]) throws -> TracingSettings {
        TracingSettings(
            try Settings(environment: { values[$0] }), service: "pricing")
    }

    @Test("trace nothing unless a collector is named")
    func off() throws {
        let none = try settings([:])
        #expect(none.collector == nil)
        #expect(none.sampler == TraceSampler(ratio: 1, followsParent: true))
    }

    @Test("are read from OpenTelemetry's variables")
    func given() throws {
        let given = try settings([
            "OTEL_EXPORTER_OTLP_ENDPOINT": "http://[::1]:4318/tenant", "OTEL_TRACES_SAMPLER": "traceidratio",
            "OTEL_TRACES_SAMPLER_ARG": "0.25", "OTEL_RESOURCE_ATTRIBUTES": "service.name=x,a=b%20c,d=e=f",
        ])
        #expect(given.collector?.host == "::1")
        #expect(given.collector?.port == 4318)
        #expect(given.collector?.path == "/tenant/v1/traces")
        #expect(given.sampler == TraceSampler(ratio: 0.25, followsParent: false))
        #expect(given.resource.map(\.0) == ["service.name", "a", "d"])
        #expect(given.resource.map(\.1) == ["x", "b c", "e=f"])
        #expect(try settings(["OTEL_SERVICE_NAME": "y"]).resource.map(\.1) == ["y"])
    }

    @Test(
        "are reported and count as unset if they are invalid",
        arguments: [
            ("OTEL_EXPORTER_OTLP_ENDPOINT", "https://collector:4318"),
            ("OTEL_EXPORTER_OTLP_ENDPOINT", "collector:4318"),
            ("OTEL_EXPORTER_OTLP_ENDPOINT", "http://me:secret@collector"),
            ("OTEL_EXPORTER_OTLP_TRACES_ENDPOINT", "collector"), ("OTEL_EXPORTER_OTLP_PROTOCOL", "grpc"),
            ("OTEL_EXPORTER_OTLP_HEADERS", "key"), ("OTEL_EXPORTER_OTLP_HEADERS", "a key=secret"),
            ("OTEL_EXPORTER_OTLP_TRACES_HEADERS", "key=secret%0D%0Aother: x"), ("OTEL_SDK_DISABLED", "1"),
            ("OTEL_TRACES_EXPORTER", "zipkin"), ("OTEL_TRACES_SAMPLER", "xray"),
            ("OTEL_TRACES_SAMPLER", "parentbased_"), ("OTEL_TRACES_SAMPLER_ARG", "2"),
            ("OTEL_TRACES_SAMPLER_ARG", "nan"), ("OTEL_RESOURCE_ATTRIBUTES", "b=1,a"),
            ("OTEL_RESOURCE_ATTRIBUTES", "a=%zz"),
        ])
    func wrong(variable: String, value: String) throws {
        let others = ["OTEL_EXPORTER_OTLP_ENDPOINT": "http://collector", "OTEL_TRACES_SAMPLER": "traceidratio"]
        let given = try settings(others.merging([variable: value]) { $1 })
        #expect(given.ignored.map(\.variable) == [variable])
        #expect(given.ignored.allSatisfy { !$0.problem.contains("secret") })
        let unset = try settings(others.filter { $0.key != variable })
        #expect(given.collector?.path == unset.collector?.path && given.collector?.headers.isEmpty != false)
        #expect(given.sampler == unset.sampler)
        #expect(given.resource.map(\.0) == unset.resource.map(\.0))
    }

    @Test("can turn tracing off", arguments: [("OTEL_SDK_DISABLED", "TRUE"), ("OTEL_TRACES_EXPORTER", "none")])
    func turnedOff(variable: String, value: String) throws {
        let off = try settings(["OTEL_EXPORTER_OTLP_ENDPOINT": "http://collector", variable: value])
        #expect(off.collector == nil && off.ignored.isEmpty)
    }

    @Test("that are specific to traces take precedence, and their URL is used unchanged")
    func tracesAlone() throws {
        var values = [
            "OTEL_EXPORTER_OTLP_ENDPOINT": "http://all:4318", "OTEL_EXPORTER_OTLP_HEADERS": "a=1, b = x%20y==",
            "OTEL_TRACES_EXPORTER": "otlp",
        ]
        let all = try #require(try settings(values).collector)
        #expect(all.headers.map(\.0) == ["a", "b"] && all.headers.map(\.1) == ["1", "x y=="])
        values["OTEL_EXPORTER_OTLP_TRACES_ENDPOINT"] = "http://traces"
        values["OTEL_EXPORTER_OTLP_TRACES_HEADERS"] = "c=3"
        let own = try #require(try settings(values).collector)
        #expect(own.host == "traces" && own.port == 80 && own.path == "/" && own.headers.map(\.0) == ["c"])
        values["OTEL_EXPORTER_OTLP_TRACES_ENDPOINT"] = "http://traces/v1/traces"
        #expect(try settings(values).collector?.path == "/v1/traces")
    }

    @Test("sample the configured fraction of traces, and all traces that the parent samples")
    func sampling() {
        let tenth = TraceSampler(ratio: 0.1, followsParent: true)
        let sampled = (0..<10_000).filter { _ in tenth.samples(.random(in: 1 ... .max), below: nil) }
        #expect((800...1_200).contains(sampled.count))
        let parent = TraceContext(traceID: .max, spanID: 1, isSampled: true)
        #expect(tenth.samples(.max, below: parent))
        #expect(!TraceSampler(ratio: 0, followsParent: true).samples(1, below: nil))
        #expect(TraceSampler(ratio: 1, followsParent: false).samples(.max, below: nil))
    }
}

@Suite("Responses of a collector")
struct CollectorResponseTests {
    /// `partial_success` with 300 rejected spans and a message, as protobuf writes it.
    private let partial: [UInt8] = [0x0a, 0x09, 0x08, 0xac, 0x02, 0x12, 0x04] + Array("full".utf8)

    @Test("tell how many spans were rejected, and why")
    func partialSuccess() {
        #expect(Collector.result(200, [:], []) == .accepted(rejected: 0, ""))
        #expect(Collector.result(200, [:], partial) == .accepted(rejected: 300, "full"))
        #expect(Collector.result(200, [:], Array("<html>".utf8)) == .accepted(rejected: 0, ""))
        for length in partial.indices {
            guard case .accepted = Collector.result(200, [:], Array(partial.prefix(length))) else {
                Issue.record("not taken")
                return
            }
        }
    }

    @Test("tell whether and when to retry")
    func failures() {
        for status in [429, 502, 503, 504] {
            #expect(Collector.result(status, [:], []) == .unavailable("HTTP status \(status)", pause: nil))
            #expect(
                Collector.result(status, ["Retry-After": "7"], [])
                    == .unavailable("HTTP status \(status)", pause: .seconds(7))
            )
        }
        for status in [301, 400, 401, 404, 413, 500, 501] {
            // google.rpc.Status: code 3, message.
            let result = Collector.result(status, ["Retry-After": "7"], [0x08, 3, 0x12, 3] + Array("bad".utf8))
            #expect(result == .refused("HTTP status \(status): bad"))
        }
        #expect(Collector.result(404, [:], []) == .refused("HTTP status 404"))
    }
}
