import CarameloAMQP
import CarameloContract
import CarameloSupport
import Foundation
import Testing

@Suite(
    "Tracing", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"),
    .enabled(if: Collector.isInstalled, "\(Collector.hint)"))
struct TracingTests {
    private let trace = "4bf92f3577b34da6a3ce929d0e0e4736"
    private let publisher = "00f067aa0ba902b7"

    @Test("shows one booking as one trace across five services")
    func oneTrace() async throws {
        let collector = try await Collector()
        try await TestSystem.with(environment: ["OTEL_EXPORTER_OTLP_ENDPOINT": collector.endpoint]) { system in
            var raw = try RawChannel(system.amqpURL)
            try raw.listen("outcomes", to: "booking_notifications")
            var request = SampleRequest()
            request.age = 9
            try raw.publish(
                request.body, key: "booking.request", correlationID: "c-1",
                headers: ["traceparent": .text("00-\(trace)-\(publisher)-01"), "tracestate": .text("them=1")])
            let outcome = try #require(try raw.take(1).first?.message)
            #expect(outcome.headers["traceparent"]?.text?.hasPrefix("00-\(trace)-") == true)
            #expect(outcome.headers["tracestate"] == .text("them=1"))
            try await eventually("the candies are counted") { try await system.report().candies.count > 0 }
            // The services export their remaining spans at shutdown.
            await system.endServices()

            let spans = try collector.spans().filter { $0.trace == trace }
            let byID = Dictionary(uniqueKeysWithValues: spans.map { ($0.span, $0) })
            func names(below parent: String) -> [String] {
                spans.filter { $0.parent == parent }.map { "\($0.resource["service.name"] ?? ""): \($0.name)" }.sorted()
            }
            func only(_ name: String) throws -> CollectedSpan {
                let found = spans.filter { $0.name == name }
                try #require(found.count == 1, "\(name): \(spans.map(\.name))")
                return found[0]
            }
            #expect(names(below: publisher) == ["booking-intake: process booking-intake.requests"])
            for (cause, effects) in [
                ("process booking-intake.requests", ["booking-intake: publish booking.accepted"]),
                ("publish booking.accepted", ["pricing: process pricing.accepted"]),
                ("process pricing.accepted", ["pricing: publish booking.priced"]),
                ("publish booking.priced", ["booking-intake: process booking-intake.priced"]),
                (
                    "publish booking.confirmed",
                    [
                        "candy-accounting: process candy-accounting.confirmed", "notifier: process notifier.settled",
                        "stats: process stats.settled",
                    ]
                ),
                ("process candy-accounting.confirmed", ["candy-accounting: publish candy.accounted"]),
                ("publish candy.accounted", ["stats: process stats.settled"]),
            ] {
                #expect(names(below: try only(cause).span) == effects, "\(cause)")
            }
            let settled = names(below: try only("process booking-intake.priced").span)
            #expect(settled.contains("booking-intake: publish booking.confirmed"))
            for span in spans {
                #expect(span.parent == publisher || byID[span.parent] != nil, "the parent of \(span.name)")
                #expect(span.kind == (span.name.hasPrefix("publish") ? 4 : 5))
                #expect(span.start > 0 && span.start <= span.end && !span.failed)
                #expect(span.state == "them=1")
                #expect(span.attributes["messaging.system"] == "rabbitmq")
            }
            #expect(
                try only("process booking-intake.requests").attributes["messaging.message.conversation_id"] == "c-1")
        }
    }

    @Test("links the span of a batch to those of its messages, and marks failed messages")
    func batches() async throws {
        let collector = try await Collector()
        let environment = [
            "OTEL_EXPORTER_OTLP_ENDPOINT": collector.endpoint, "OTEL_SERVICE_NAME": "prices",
            "OTEL_RESOURCE_ATTRIBUTES": "deployment.environment.name=a%20test",
        ]
        try await TestSystem.with(["booking-intake"], environment: environment) { system in
            let intake = system.replicas(of: "booking-intake")[0]
            intake.signal(SIGSTOP)
            var raw = try RawChannel(system.amqpURL)
            for number in 1...20 {
                try raw.publish(
                    number == 7 ? Array("no JSON".utf8) : SampleRequest().body, key: "booking.request",
                    headers: ["traceparent": .text("00-\(trace)-\(String(format: "%016x", number))-01")])
            }
            intake.signal(SIGCONT)
            let queue = "booking-intake.requests"
            try await eventually("the spans of the messages and of the batch arrive") {
                let spans = try collector.spans()
                return spans.filter { $0.name == "process \(queue)" }.count >= 20
                    && spans.contains { $0.name == "work \(queue)" }
            }
            let spans = try collector.spans()
            let work = spans.filter { $0.name == "work \(queue)" }
            let processing = spans.filter { $0.name == "process \(queue)" }
            let links = Set(work.flatMap(\.links))
            #expect(links.count > 1)
            #expect(links.isSubset(of: processing.map { CollectedSpan.Place(trace: $0.trace, span: $0.span) }))
            #expect(work.allSatisfy { $0.links.count == Int($0.attributes["messaging.batch.message_count"] ?? "") })
            // The span of a batch begins a new trace.
            #expect(work.allSatisfy { $0.trace != trace && $0.parent.isEmpty && $0.kind == 1 })
            #expect(processing.filter(\.failed).map(\.parent) == ["0000000000000007"])
            let resource = spans.first?.resource
            #expect(resource == ["service.name": "prices", "deployment.environment.name": "a test"])
        }
    }

    @Test("respects the sampling decision of the caller, and samples the configured share of new traces")
    func sampling() async throws {
        let collector = try await Collector()
        let environment = [
            "OTEL_EXPORTER_OTLP_ENDPOINT": collector.endpoint, "OTEL_TRACES_SAMPLER": "parentbased_traceidratio",
            "OTEL_TRACES_SAMPLER_ARG": "0.5",
        ]
        try await TestSystem.with(["booking-intake", "pricing", "notifier"], environment: environment) { system in
            var raw = try RawChannel(system.amqpURL)
            try raw.listen("outcomes", to: "booking_notifications")
            let unsampled = "00-\(trace)-\(publisher)-00"
            try raw.publish(
                SampleRequest().body, key: "booking.request", headers: ["traceparent": .text(unsampled)])
            #expect(try raw.take(1).first?.message.headers["traceparent"] == .text(unsampled))
            for _ in 1...40 { try raw.publish(SampleRequest().body, key: "booking.request") }
            let outcomes = try raw.take(40)
            let sampled = outcomes.filter { $0.message.headers["traceparent"]?.text?.hasSuffix("-01") == true }
            // This fails in one of a billion runs.
            #expect((1..<40).contains(sampled.count))
            func notifierSpans() throws -> [CollectedSpan] {
                try collector.spans().filter { $0.name == "process notifier.settled" }
            }
            // Wait until notifier has handled the outcomes, because it requeues unhandled outcomes at shutdown.
            try await eventually("all outcomes are handled") { try notifierSpans().count >= sampled.count }
            await system.endServices()
            let spans = try collector.spans()
            let notified = try notifierSpans()
            #expect(!spans.contains { $0.trace == trace })
            // The first span decides for the whole trace, so traces are complete or absent.
            #expect(notified.count == sampled.count)
            #expect(Set(notified.map(\.trace)).isSubset(of: spans.filter { $0.parent.isEmpty }.map(\.trace)))
        }
    }

    @Test(
        "blocks neither bookings nor shutdown if the collector is unresponsive or down",
        arguments: [true, false])
    func collectorUnavailable(isSilent: Bool) async throws {
        let silent = try await isSilent ? Collector("silent") : nil
        let environment = ["OTEL_EXPORTER_OTLP_ENDPOINT": silent?.endpoint ?? "http://127.0.0.1:1"]
        try await TestSystem.with(["booking-intake", "pricing", "notifier"], environment: environment) { system in
            var raw = try RawChannel(system.amqpURL)
            try raw.listen("outcomes", to: "booking_notifications")
            for _ in 1...5 {
                for _ in 1...20 { try raw.publish(SampleRequest().body, key: "booking.request") }
                #expect(try raw.take(20).count == 20)
            }
            let intake = system.replicas(of: "booking-intake")[0]
            intake.signal(SIGTERM)
            #expect(await intake.end() == 0)
        }
    }

    @Test("handles errors of the collector", arguments: ["rejecting", "busy", "locked"])
    func collectorErrors(mode: String) async throws {
        let collector = try await Collector(mode)
        let environment = [
            "OTEL_EXPORTER_OTLP_TRACES_ENDPOINT": collector.endpoint + "/v1/traces",
            "OTEL_EXPORTER_OTLP_HEADERS": "x-key=a%20secret",
        ]
        try await TestSystem.with(["pricing"], environment: environment) { system in
            var raw = try RawChannel(system.amqpURL)
            try raw.publish(Array("no JSON".utf8), to: "event_bundles", key: "bundled.booking.accepted")
            try await eventually("a span arrives") { try collector.spans().count == 1 }
            let pricing = system.replicas(of: "pricing")[0]
            let isRejecting = mode == "rejecting"
            try await eventually("the metric is updated") {
                let metrics = try await pricing.get("metrics").body
                return metrics.contains(
                    isRejecting
                        ? #"caramelo_dropped_spans_total{why="refused"} 1"# : "caramelo_exported_spans_total 1")
            }
            #expect(pricing.logged.contains("one too many") == isRejecting)
        }
    }

    @Test("never prevents a service from starting")
    func invalidSettings() async throws {
        let environment = [
            "OTEL_TRACES_SAMPLER": "xray", "OTEL_EXPORTER_OTLP_ENDPOINT": "https://collector:4317",
            "OTEL_EXPORTER_OTLP_PROTOCOL": "grpc", "OTEL_RESOURCE_ATTRIBUTES": "nonsense",
        ]
        try await TestSystem.with(["pricing"], environment: environment) { system in
            let logged = system.replicas(of: "pricing")[0].logged
            #expect(logged.contains("OTEL_TRACES_SAMPLER: 'xray' is not"))
        }
    }
}
