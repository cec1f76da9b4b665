import CarameloHarness

/// Records the resources that the parts of the system use during a measurement.
struct PartsRecorder {
    private struct Sizes {
        var before = 0.0
        var peak = 0.0
        var after = 0.0
    }
    private let parts: [(name: String, processes: [Int32])]
    private let before: [ProcessTable.Usage]
    private var latest: [ProcessTable.Usage]
    private var sizes: [Sizes]

    init(_ parts: [(name: String, processes: [Int32])]) {
        self.parts = parts
        let table = ProcessTable()
        before = parts.map { table.usage(of: $0.processes) }
        latest = before
        sizes = before.map { usage in
            let size = usage.megabytes.max() ?? 0
            return Sizes(before: size, peak: size, after: size)
        }
    }

    /// Samples the CPU time and memory of each part, and updates the peak memory.
    mutating func sample() {
        let table = ProcessTable()
        latest = parts.map { table.usage(of: $0.processes) }
        for index in parts.indices {
            sizes[index].after = latest[index].megabytes.max() ?? 0
            sizes[index].peak = max(sizes[index].peak, sizes[index].after)
        }
    }

    /// Returns the resources that each part has used since the recorder was created.
    mutating func parts(requests: Int) -> [Measurement.Part] {
        sample()
        return parts.indices.map { index in
            let seconds = latest[index].seconds - before[index].seconds
            return Measurement.Part(
                name: parts[index].name, processes: latest[index].megabytes.count,
                processorMilliseconds: max(0, seconds) / Double(max(1, requests)) * 1_000,
                megabytesBefore: sizes[index].before, megabytesPeak: sizes[index].peak,
                megabytesAfter: sizes[index].after)
        }
    }
}
