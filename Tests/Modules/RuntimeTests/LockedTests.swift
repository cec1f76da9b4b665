import CarameloLocking
import Testing

@Suite("Locks")
struct LockedTests {
    private static let count = Locked(0)

    @Test("concurrent tasks lose no update")
    func exclusion() async {
        await withDiscardingTaskGroup { group in
            for _ in 1...8 {
                group.addTask {
                    for _ in 1...1_000 {
                        await Task.yield()
                        Self.count.withLock { $0 += 1 }
                    }
                }
            }
        }
        #expect(Self.count.withLock { $0 } == 8_000)
    }
}
