import Metrics

/// The metrics of a pool.
struct PoolTelemetry: Sendable {
    // Not OpenTelemetry's db.client.connection.count: Prometheus reserves names that end in _count for histograms.
    private let used = Gauge(label: "caramelo.database.connections", dimensions: [("state", "used")])
    private let idle = Gauge(label: "caramelo.database.connections", dimensions: [("state", "idle")])
    private let waiting = Gauge(label: "db.client.connection.pending_requests")
    private let waits = Timer(label: "db.client.connection.wait_time")

    func record(used: Int, idle: Int, waiting: Int) {
        self.used.record(used)
        self.idle.record(idle)
        self.waiting.record(waiting)
    }

    /// Records how long a task waited for a connection.
    func recordWait(since start: ContinuousClock.Instant) { waits.record(duration: ContinuousClock.now - start) }
}
