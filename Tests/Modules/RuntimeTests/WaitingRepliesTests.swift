import Testing

@testable import CarameloRuntime

@Suite("Replies that wait to be sent")
struct WaitingRepliesTests {
    private func reply(_ number: Int, bytes: Int = 2) -> Reply {
        Reply(to: "answers", correlationID: "\(number)", type: "answer", body: Array(repeating: 0, count: bytes))
    }

    @Test("leave in batches, oldest first, and those beyond the limit are refused")
    func batches() {
        var waiting = WaitingReplies()
        let limit = WaitingReplies.limits.replies
        let refused = (0...limit).filter { !waiting.add(reply($0)) }
        #expect(refused == [limit])
        var batches: [[Reply]] = []
        while let batch = waiting.nextBatch() { batches.append(batch) }
        #expect(batches.dropLast().allSatisfy { $0.count == WaitingReplies.batchSize })
        #expect(batches.joined().map(\.correlationID) == (0..<limit).map { "\($0)" })
    }

    @Test("have room again when large ones have left")
    func bytes() {
        var waiting = WaitingReplies()
        let half = reply(0, bytes: WaitingReplies.limits.bytes / 2)
        var added = [waiting.add(half), waiting.add(half), waiting.add(reply(1))]
        _ = waiting.nextBatch()
        added.append(waiting.add(half))
        #expect(added == [true, true, false, true])
    }
}
