import CarameloContract
import CarameloLocking
import CoreMetrics

/// Collects metrics and writes them as Prometheus text (exposition format 0.0.4).
///
/// In names, dots become underscores. Counters end in `_total`; timers become histograms in seconds.
package final class PrometheusRegistry: MetricsFactory, Sendable {
    private struct Series: Hashable {
        let name: String
        let labels: String
    }
    private struct State {
        var series: [Series: any PrometheusSeries] = [:]
        /// The original names of the metrics, by their Prometheus names.
        var labels: [String: String] = [:]
    }
    private let state = Locked(State())

    package init() {}

    /// All series in the exposition format.
    package func text() -> String {
        let state = state.withLock { $0 }
        var text = ""
        var last = ""
        for (key, series) in state.series.sorted(by: { ($0.key.name, $0.key.labels) < ($1.key.name, $1.key.labels) }) {
            let lines = series.lines(key.name, key.labels)
            if lines.isEmpty { continue }
            if key.name != last {
                let help = state.labels[key.name].flatMap { MetricDescriptions.all[$0] }
                if let help { text += "# HELP \(key.name) \(help)\n" }
                text += "# TYPE \(key.name) \(type(of: series).type)\n"
            }
            last = key.name
            text += lines
        }
        return text
    }

    /// Registers a gauge whose value is computed at each scrape.
    /// - Parameter read: returns the value, or `nil` to leave the gauge out.
    package func observe(
        _ label: String, dimensions: [(String, String)] = [], read: @escaping @Sendable () -> Double?
    ) {
        _ = find(label, "", dimensions) { ObservedGauge(read) }
    }

    /// The number and the sum of the durations that a timer without dimensions has recorded; `nil` without the timer.
    func total(ofTimer label: String) -> (count: Int, seconds: Double)? {
        let key = Series(name: label.metricName + "_seconds", labels: "")
        return state.withLock { $0.series[key] as? PrometheusHistogram }?.total
    }

    private func find<S: PrometheusSeries>(
        _ label: String, _ suffix: String, _ dimensions: [(String, String)], _ make: () -> S
    ) -> S {
        let name = label.metricName + suffix
        let labels = dimensions.map { key, value in "\(key.metricName)=\"\(value.labelValue)\"" }
        let key = Series(name: name, labels: labels.joined(separator: ","))
        return state.withLock { state in
            if let found = state.series[key] as? S { return found }
            let made = make()
            state.series[key] = made
            state.labels[name] = label
            return made
        }
    }

    package func makeCounter(label: String, dimensions: [(String, String)]) -> any CounterHandler {
        find(label, "_total", dimensions) { PrometheusCounter() }
    }

    /// Makes or finds a gauge (called by swift-metrics).
    package func makeRecorder(
        label: String, dimensions: [(String, String)], aggregate: Bool
    ) -> any RecorderHandler {
        find(label, "", dimensions) { PrometheusGauge() }
    }

    /// Makes or finds a gauge (called by swift-metrics).
    package func makeMeter(label: String, dimensions: [(String, String)]) -> any MeterHandler {
        find(label, "", dimensions) { PrometheusGauge() }
    }

    /// Makes or finds a histogram in seconds (called by swift-metrics).
    package func makeTimer(label: String, dimensions: [(String, String)]) -> any TimerHandler {
        find(label, "_seconds", dimensions) { PrometheusHistogram(label) }
    }

    /// Does nothing, because series live as long as the process.
    package func destroyCounter(_ handler: any CounterHandler) {}
    package func destroyRecorder(_ handler: any RecorderHandler) {}
    package func destroyMeter(_ handler: any MeterHandler) {}
    package func destroyTimer(_ handler: any TimerHandler) {}
}

extension String {
    /// The string as a valid name for a metric or label.
    fileprivate var metricName: String { String(map { $0.isLetter || $0.isNumber ? $0 : "_" }) }

    /// The string as an escaped label value. Other control characters than the line feed are replaced, because the
    /// format has no escapes for them, and they would break a scrape.
    fileprivate var labelValue: String {
        var value = ""
        for scalar in unicodeScalars {
            switch scalar {
            case "\\": value += "\\\\"
            case "\"": value += "\\\""
            case "\n": value += "\\n"
            case _ where scalar.properties.generalCategory == .control: value += "?"
            default: value.unicodeScalars.append(scalar)
            }
        }
        return value
    }
}
