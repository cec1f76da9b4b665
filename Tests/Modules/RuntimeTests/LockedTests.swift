import CarameloLocking
import CarameloSupport
import Foundation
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

    @Test(
        "code that is optimized uses Locked, because the compiler can break Mutex there",
        arguments: ["Services", "Shared", "Tests/Tools"])
    func noMutex(in folder: String) throws {
        let root = projectFile(folder)
        let files = try FileManager.default.subpathsOfDirectory(atPath: root.path).filter {
            $0.hasSuffix(".swift") && $0 != "Locking/Locked.swift" && !$0.contains(".build/")
        }
        #expect(!files.isEmpty)
        for file in files {
            let source = try String(contentsOf: root.appending(path: file), encoding: .utf8)
            #expect(source.range(of: "Mutex") == nil, "\(file)")
        }
    }
}
