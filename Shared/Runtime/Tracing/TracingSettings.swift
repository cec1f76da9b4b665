/// The tracing settings, from OpenTelemetry's environment variables. As the OpenTelemetry specification requires, an
/// invalid value counts as unset.
struct TracingSettings {
    /// The collector that receives the spans; `nil` if tracing is disabled.
    let collector: Collector?
    let sampler: TraceSampler
    /// The resource attributes of this process, including `service.name`.
    let resource: [(String, String)]
    /// The invalid settings that were ignored.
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

    /// The configured collector, if any. The variables that are specific to traces take precedence over the general
    /// variables, and no path is appended to their URL.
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
