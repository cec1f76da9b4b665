import CarameloLocking

/// What keeps the service from being ready, by part; `/readyz` shows it.
public final class Health: Sendable {
    private let problems = Locked<[String: String]>(["service": "starting"])

    /// Stores the problem of a part; `nil` clears it.
    public func report(_ part: String, _ problem: String?) {
        problems.withLock { $0[part] = problem }
    }

    /// A sorted line for each problem; empty if the service is ready.
    public var report: [String] {
        problems.withLock { problems in problems.map { "\($0.key): \($0.value)" }.sorted() }
    }
}
