import CarameloAMQP
import Testing

@testable import CarameloRuntime

@Suite("Acknowledgements")
struct AckTrackerTests {
    @Test("messages that finish behind a slow message can be acknowledged individually, and only once")
    func outOfOrder() {
        var acks = AckTracker()
        let positions = [acks.record(1, 1), acks.record(2, 2), acks.record(3, 1)]
        let early = acks.finish([positions[1], positions[2]])
        let singles = acks.takeDoneOutOfOrder()
        #expect(early == nil && singles == [3] && acks.count == 2)
        let last = acks.finish([positions[0], positions[1] + 1])
        #expect(last == 2 && acks.isEmpty)
    }

    @Test("an acknowledgement covers only consecutive handled messages")
    func gaps() {
        var acks = AckTracker()
        for tag in 1...6 { #expect(acks.record(UInt64(tag), 1) == tag) }
        #expect(acks.finish([2, 3]) == nil)
        #expect(acks.finish([1]) == 3)
        #expect(acks.finish([5]) == nil)
        #expect(acks.finish([4, 6]) == 6)
    }

    @Test("the acknowledged tags increase to the last tag, in any order of completion")
    func anyOrder() {
        for _ in 0..<100 {
            var acks = AckTracker()
            for tag in 1...200 { _ = acks.record(UInt64(tag), 1) }
            let last = (1...200).shuffled().compactMap { acks.finish([$0]) }
            #expect(last == last.sorted())
            #expect(last.last == 200)
            #expect(acks.isEmpty)
        }
    }

    @Test("a bundle is acknowledged only when all its events are done")
    func bundles() {
        var acks = AckTracker()
        #expect([acks.record(1, 3, size: 30), acks.record(2, 1, size: 5), acks.record(3, 2, size: 7)] == [1, 4, 5])
        #expect(acks.size == 42)
        #expect(acks.finish([1, 2]) == nil)
        #expect(acks.finish([4, 5]) == nil)
        #expect(acks.finish([3]) == 2)
        #expect(acks.count == 1 && acks.size == 7)
        #expect(acks.finish([6]) == 3)
        #expect(acks.isEmpty)
    }
}

@Suite("DeliveryBuffer")
struct DeliveryBufferTests {
    private func deliveries(_ positions: ClosedRange<Int>) -> [Delivery] {
        positions.map {
            let amqp = AMQPDelivery(
                channel: 2, tag: UInt64($0), isRedelivered: false, exchange: "bookings", routingKey: "k",
                message: AMQPMessage())
            return Delivery(amqp, from: "q", epoch: 1, position: $0)
        }
    }

    @Test("returns the waiting messages in order, up to the limit")
    func batches() async {
        let buffer = DeliveryBuffer()
        buffer.put(deliveries(1...5))
        #expect(await buffer.take(3)?.map(\.id) == [1, 2, 3])
        #expect(await buffer.take(3)?.map(\.id) == [4, 5])
    }

    @Test("wakes a waiting worker when messages arrive")
    func waking() async {
        let buffer = DeliveryBuffer()
        async let batch = buffer.take(10)
        buffer.put(deliveries(1...2))
        #expect(await batch?.map(\.id) == [1, 2])
    }

    @Test("collects handled messages, and reports when they must be acknowledged without delay")
    func finishing() {
        let buffer = DeliveryBuffer()
        buffer.open(prefetch: 16, consumerID: "a")
        #expect(!buffer.finish(deliveries(1...3)))
        #expect(buffer.finish(deliveries(4...4)))
        #expect(buffer.takeFinished().map(\.id) == [1, 2, 3, 4])
        #expect(!buffer.finish(deliveries(5...5)))
        buffer.open(prefetch: 2, consumerID: "a")
        #expect(buffer.finish(deliveries(6...6)))
    }

    @Test("returns nil to every waiting worker when it is closed")
    func closing() async {
        let buffer = DeliveryBuffer()
        async let first = buffer.take(10)
        async let second = buffer.take(10)
        buffer.close()
        #expect(await first == nil)
        #expect(await second == nil)
        buffer.put(deliveries(1...1))
        #expect(await buffer.take(1) == nil)
    }
}
