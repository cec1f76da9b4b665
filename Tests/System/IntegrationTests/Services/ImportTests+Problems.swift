import CarameloContract
import CarameloSupport
import Foundation
import Testing

extension ImportTests {
    @Test("lists problems and rejections with their lines, and books the rest")
    func problems() async throws {
        try await TestSystem.with(["booking-intake", "pricing"]) { system in
            func row(_ id: String, _ name: String, _ more: String = "") -> String {
                var request = SampleRequest()
                request.id = id
                request.name = name
                request.more = more
                return String(decoding: request.body, as: UTF8.self)
            }
            let first = [row("i-1", "Ana"), "", "{", row("i-2", ""), row("i-1", "Ana"), row("i-1", "Eva")]
            let more = [row("i-3", "Ana", ", \"flight_id\": \"none\""), row("i-4", "Ana")]
            try await with((first + more).joined(separator: "\n"), ".jsonl") { file in
                let (status, summary, rows) = try await runImport([file], system)
                #expect(status == 1)
                #expect((summary["sent"] as? Int, summary["confirmed"] as? Int) == (3, 2))
                #expect(summary["rejected"] as? [String: Int] == ["unknown_flight": 1])
                let lines = Dictionary(grouping: rows) { $0["status"] as? String ?? "" }
                    .mapValues { Set($0.compactMap { $0["line"] as? Int }) }
                #expect(
                    lines == ["problem": [3, 4, 6], "repeated": [5], "confirmed": [1, 8], "rejected": [7]])
            }
            // The id is already in use by a different request, which was confirmed.
            try await with(row("i-4", "Ana", ", \"flight_id\": \"none\""), ".jsonl") { file in
                let (status, summary, _) = try await runImport([file], system)
                #expect(status == 1)
                #expect(summary["request_id_reused"] as? Int == 1)
            }
        }
    }
}
