import Foundation

/// Lets three tests with services run at a time. More would slow each other down; fewer would leave the CPUs idle while
/// they wait.
package actor Gate {
    private static let shared = Gate()
    @TaskLocal private static var isPassed = false

    private var freeSlots = 3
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
