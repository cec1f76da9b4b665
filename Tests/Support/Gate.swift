import Foundation

/// Lets the next test begin when a processor has time. All at once would slow each other down until they time out; a fixed number would
/// leave the machine idle while they wait for delays.
package actor Gate {
    private static let shared = Gate()
    /// How many tests run however busy the machine is, and at most. PostgreSQL's connections set the upper limit.
    private static let places = 3...14
    @TaskLocal private static var isPassed = false

    private var running = 0
    private var waiting: [CheckedContinuation<Void, Never>] = []

    /// Runs a test when it is its turn, and notes in `times.log` how long it took from then.
    /// - Parameter isLong: it goes first, so that the run doesn't end with waiting for it.
    package static func pass(
        _ test: String = #function, _ file: String = #fileID, isLong: Bool = false, _ body: () async throws -> Void
    ) async throws {
        if isPassed { return try await body() }
        await shared.enter(isFirst: isLong)
        let start = ContinuousClock.now
        try await attempt {
            try await $isPassed.withValue(true) { try await body() }
        } finally: {
            await shared.leave("\((.now - start).components.seconds) s \(file) \(test)\n")
        }
    }

    private func enter(isFirst: Bool) async {
        if waiting.isEmpty { Task { await admit() } }
        await withCheckedContinuation { waiting.insert($0, at: isFirst ? 0 : waiting.count) }
    }

    private func leave(_ note: String) {
        running -= 1
        try? openLog(TestEnvironment.folder + "/times.log").write(contentsOf: Data(note.utf8))
    }

    private func admit() async {
        while !waiting.isEmpty {
            let before = Self.idleSeconds
            // About what the broker takes for a test's queues. It has one thread, so it may be full while a processor is idle.
            try? await Task.sleep(for: .milliseconds(800))
            let hasTime = Self.idleSeconds - before > 0.06
            guard running < (hasTime ? Self.places.upperBound : Self.places.lowerBound) else { continue }
            running += 1
            waiting.removeFirst().resume()
        }
    }

    /// How long the processors have been idle, together.
    private static var idleSeconds: Double {
        let text = FileHandle(forReadingAtPath: "/proc/uptime").map {
            String(decoding: $0.availableData, as: UTF8.self)
        }
        return text?.split(whereSeparator: \.isWhitespace).last.flatMap { Double($0) } ?? 0
    }
}
