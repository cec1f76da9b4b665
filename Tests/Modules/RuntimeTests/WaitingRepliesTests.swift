import CarameloAMQP
import Testing

@testable import CarameloRuntime

@Suite("Replies that wait to be sent")
struct WaitingRepliesTests {
    private var waiting = WaitingReplies()

    @discardableResult
    private mutating func add(_ number: Int, to address: String = "a", bytes: Int = 2) -> (isFirst: Bool, dropped: Int)
    {
        let reply = Reply(
            to: address, correlationID: "\(number)", type: "answer", body: Array(repeating: 0, count: bytes))
        let added = waiting.add(.init(publication: reply.publication(by: "test")))
        return (added.isFirst, added.dropped.count)
    }

    private mutating func sendAll(to address: String) -> [String?] {
        var sent: [String?] = []
        while let batch = waiting.nextBatch(for: address) {
            #expect(batch.count <= ChannelPoolRole.maxRoundSize)
            sent += batch.map(\.publication.message.correlationID)
            waiting.finish(batch)
        }
        return sent
    }

    @Test("are sent oldest first, and an overflow drops replies only from the largest backlog")
    mutating func overflow() {
        let limit = WaitingReplies.limits.replies
        for number in 0..<limit { add(number) }
        let added = add(7, to: "b")
        #expect(added.isFirst && added.dropped == 1)
        let sent = [sendAll(to: "a"), sendAll(to: "b")]
        #expect(sent == [(0..<limit - 1).map { "\($0)" }, ["7"]])
        #expect(waiting.lastProgress == nil)
    }

    @Test("have room again once large replies are sent, and have one sending task per address")
    mutating func bytes() {
        let half = WaitingReplies.limits.bytes / 2
        var added = [add(0, bytes: half), add(1, bytes: half), add(2)]
        _ = sendAll(to: "a")
        added.append(add(3, bytes: half))
        #expect(added.map(\.dropped) == [0, 0, 1, 0])
        #expect(added.map(\.isFirst) == [true, false, false, true])
    }

    @Test("hold up the queries only while their recipient makes progress")
    mutating func backpressure() throws {
        for number in 0..<300 { add(number) }
        let start = try #require(waiting.lastProgress)
        #expect(waiting.isBacklogged(at: start) && !waiting.isBacklogged(at: start + .seconds(1)))
    }
}
