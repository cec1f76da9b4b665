/// The tracing settings, from OpenTelemetry's environment variables. As its specification demands, an invalid value
/// counts as unset.
struct TracingSettings {
    /// The receiver of the spans; `nil` without tracing.
    let collector: Collector?
    let sampler: TraceSampler
    /// Attributes of this process, `service.name` among them.
    let resource: [(String, String)]
    /// The ignored values, with reasons.
    let ignored: [ConfigurationError]

    /// - Parameters:
    ///   - settings: the source of the variables.
    ///   - service: the default for the service's name.
    init(_ settings: Settings, service: String) {
        var variables = TracingVariables(settings)
        let isOff = variables.isTracingDisabled()
        let collector = variables.collector()
        self.collector = isOff ? nil : collector
        sampler = variables.sampler()
        let attributes = variables.pairs("OTEL_RESOURCE_ATTRIBUTES") ?? []
        let given = attributes.first { $0.0 == "service.name" }?.1
        let name = settings.text("OTEL_SERVICE_NAME", default: given ?? service)
        resource = [("service.name", name)] + attributes.filter { $0.0 != "service.name" }
        ignored = variables.ignored
    }
}

extension TracingVariables {
    /// Whether a variable switches tracing off.
    fileprivate mutating func isTracingDisabled() -> Bool {
        let isDisabled = choice("OTEL_SDK_DISABLED", ["false", "true"]) == "true"
        return choice("OTEL_TRACES_EXPORTER", ["otlp", "none"]) == "none" || isDisabled
    }

    /// The receiver of the spans. Variables for traces alone take precedence, and their URL is used unchanged.
    fileprivate mutating func collector() -> Collector? {
        guard
            var collector = endpoint("OTEL_EXPORTER_OTLP_TRACES_ENDPOINT", path: "")
                ?? endpoint("OTEL_EXPORTER_OTLP_ENDPOINT", path: "v1/traces")
        else { return nil }
        for variable in ["OTEL_EXPORTER_OTLP_TRACES_PROTOCOL", "OTEL_EXPORTER_OTLP_PROTOCOL"] {
            _ = choice(variable, ["http/protobuf"])
        }
        collector.headers =
            headers("OTEL_EXPORTER_OTLP_TRACES_HEADERS") ?? headers("OTEL_EXPORTER_OTLP_HEADERS") ?? []
        return collector
    }

    fileprivate mutating func sampler() -> TraceSampler {
        let samplers = ["always_on", "always_off", "traceidratio"]
        let prefix = "parentbased_"
        let name = choice("OTEL_TRACES_SAMPLER", [prefix + "always_on"] + samplers + samplers.map { prefix + $0 })
        let followsParent = name.hasPrefix(prefix)
        switch followsParent ? name.dropFirst(prefix.count) : name[...] {
        case "always_off": return TraceSampler(ratio: 0, followsParent: followsParent)
        case "traceidratio": return TraceSampler(ratio: ratio("OTEL_TRACES_SAMPLER_ARG"), followsParent: followsParent)
        default: return TraceSampler(ratio: 1, followsParent: followsParent)
        }
    }
}
