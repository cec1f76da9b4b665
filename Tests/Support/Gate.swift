import Foundation

/// A semaphore that lets three tests with services run at a time. More tests would slow each other down, and fewer
/// tests would leave the CPUs idle while they wait.
package actor Gate {
    private static let shared = Gate()
    @TaskLocal private static var isPassed = false

    private var freeSlots = 3
    private var waiting: [CheckedContinuation<Void, Never>] = []

    /// Waits for a free slot, runs a test, and appends the test's duration to `times.log`.
    /// - Parameter isLong: whether the test goes to the front of the queue, so that a long test does not start last and
    ///   delay the end of the run.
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
        if freeSlots > 0 {
            freeSlots -= 1
        } else {
            await withCheckedContinuation { waiting.insert($0, at: isFirst ? 0 : waiting.count) }
        }
    }

    private func leave(_ line: String) {
        if waiting.isEmpty { freeSlots += 1 } else { waiting.removeFirst().resume() }
        try? openLog(TestEnvironment.folder + "/times.log").write(contentsOf: Data(line.utf8))
    }
}
