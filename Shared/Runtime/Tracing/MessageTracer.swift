import Tracing

/// Creates spans, and passes the sampled spans to the exporter when they end.
struct MessageTracer: Tracer {
    let sampler: TraceSampler
    let exporter: SpanExporter

    func startSpan<Instant: TracerInstant>(
        _ name: String, context: @autoclosure () -> InstrumentationContext, ofKind kind: SpanKind,
        at instant: @autoclosure () -> Instant, function: String, file: String, line: UInt
    ) -> TracedSpan {
        var context = context()
        let parent = context.traceContext
        let traceID = parent?.traceID ?? UInt128.random(in: 1 ... .max)
        let isSampled = sampler.samples(traceID, below: parent)
        // A span that is not sampled passes on its parent's span id instead of creating its own.
        let spanID = isSampled ? nil : parent?.spanID
        let traceContext = TraceContext(
            traceID: traceID, spanID: spanID ?? UInt64.random(in: 1 ... .max), isSampled: isSampled,
            state: parent?.state)
        context.traceContext = traceContext
        return TracedSpan(
            SpanRecord(traceContext, parent?.spanID, name, kind, start: instant().nanosecondsSinceEpoch), context,
            exporter: isSampled ? exporter : nil)
    }

    func extract<Carrier, Extract: Extractor>(
        _ carrier: Carrier, into context: inout InstrumentationContext, using extractor: Extract
    ) where Extract.Carrier == Carrier {
        guard let parent = extractor.extract(key: "traceparent", from: carrier) else { return }
        context.traceContext = TraceContext(
            traceparent: parent, tracestate: extractor.extract(key: "tracestate", from: carrier))
    }

    func inject<Carrier, Inject: Injector>(
        _ context: InstrumentationContext, into carrier: inout Carrier, using injector: Inject
    ) where Inject.Carrier == Carrier {
        guard let traceContext = context.traceContext else { return }
        injector.inject(traceContext.traceparent, forKey: "traceparent", into: &carrier)
        if let state = traceContext.state { injector.inject(state, forKey: "tracestate", into: &carrier) }
    }

    /// Does nothing, because the exporter sends spans periodically and at shutdown.
    func forceFlush() {}
}

/// Decides which traces are recorded.
struct TraceSampler: Sendable, Equatable {
    /// The fraction of traces that are recorded, from 0 to 1.
    let ratio: Double
    /// Whether the sender's sampling decision applies to traces that began elsewhere.
    let followsParent: Bool

    func samples(_ traceID: UInt128, below parent: TraceContext?) -> Bool {
        if followsParent, let parent { return parent.isSampled }
        // The decision depends only on the trace id, so that all services with the same ratio sample the same traces.
        return ratio == 1 || Double(UInt64(truncatingIfNeeded: traceID) >> 1) < ratio * 0x1p63
    }
}
