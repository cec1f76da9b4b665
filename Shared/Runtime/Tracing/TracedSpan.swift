import CarameloLocking
import Tracing

/// The data of a span, which is exported when the span has ended.
struct SpanRecord: Sendable {
    let traceContext: TraceContext
    let parentID: UInt64?
    var name: String
    let kind: SpanKind
    /// Nanoseconds since 1970.
    let start: UInt64
    var end: UInt64 = 0
    var attributes: SpanAttributes = [:]
    var events: [SpanEvent] = []
    var links: [SpanLink] = []
    var status: SpanStatus?

    init(_ traceContext: TraceContext, _ parentID: UInt64?, _ name: String, _ kind: SpanKind, start: UInt64) {
        self.traceContext = traceContext
        self.parentID = parentID
        self.name = name
        self.kind = kind
        self.start = start
    }
}

/// A running span.
final class TracedSpan: Tracing.Span {
    let context: InstrumentationContext
    /// `nil` if the span is not sampled.
    private let exporter: SpanExporter?
    /// `nil` once the span has ended.
    private let record: Locked<SpanRecord?>

    init(_ record: SpanRecord, _ context: InstrumentationContext, exporter: SpanExporter?) {
        self.context = context
        self.exporter = exporter
        self.record = Locked(record)
    }

    var isRecording: Bool { exporter != nil && record.withLock { $0 != nil } }

    var operationName: String {
        get { record.withLock { $0?.name ?? "" } }
        set { record.withLock { $0?.name = newValue } }
    }

    var attributes: SpanAttributes {
        get { record.withLock { $0?.attributes ?? [:] } }
        set { record.withLock { $0?.attributes = newValue } }
    }

    func setStatus(_ status: SpanStatus) { record.withLock { $0?.status = status } }

    func addEvent(_ event: SpanEvent) { record.withLock { $0?.events.append(event) } }

    func addLink(_ link: SpanLink) { record.withLock { $0?.links.append(link) } }

    func recordError<Instant: TracerInstant>(
        _ error: any Error, attributes: SpanAttributes, at instant: @autoclosure () -> Instant
    ) {
        setStatus(SpanStatus(code: .error, message: "\(error)"))
    }

    func end<Instant: TracerInstant>(at instant: @autoclosure () -> Instant) {
        guard let exporter, var ended = record.withLock({ $0.take() }) else { return }
        ended.end = instant().nanosecondsSinceEpoch
        exporter.add(ended)
    }
}
