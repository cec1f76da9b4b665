import Glibc
import Testing

@testable import CarameloRuntime

@Suite("A consumer under random events") struct ConsumerSimulationTests {
    @Test("obeys the protocol, and acknowledges each message once, after it is handled", arguments: 1...20)
    func randomEvents(seed: Int) {
        let simulation = ChannelSimulation(seed: seed)
        for _ in 1...1_500 { simulation.step() }
        simulation.drain()
        #expect(simulation.unacknowledged.isEmpty)
        #expect(simulation.acknowledged > 50)
    }
}

/// Simulates the broker's side of a channel, and checks each action of the consumer.
private final class ChannelSimulation {
    private let consumer: TestConsumer
    private var seed: UInt32
    private var isOpen = false
    private var isFetching = false
    private var isWithdrawn = false
    private var prefetch: Int?
    /// The unhandled events of each unacknowledged message, by delivery tag.
    private(set) var unacknowledged: [UInt64: [Delivery]] = [:]
    private(set) var acknowledged = 0

    init(seed: Int) {
        self.seed = UInt32(seed)
        consumer = TestConsumer(batchLimit: seed.isMultiple(of: 4) ? 1 : 256)
    }

    private func random(below limit: Int) -> Int { Int(rand_r(&seed)) % limit }

    func step() {
        consumer.now += .milliseconds(random(below: 200))
        switch random(below: 100) {
        case 0: close()
        case 1:
            isWithdrawn = true
            perform(consumer.machine.stop())
        case 2: perform(consumer.stopIfStale(after: 301))
        case 3..<15:
            if random(below: 2) == 0 { isWithdrawn = false }
            perform(consumer.start(slowly: true, isWithdrawn: isWithdrawn))
        case 15..<30: adaptPrefetch()
        case 30..<55: for _ in 0...random(below: 20) { deliver() }
        case 55..<60: drain()
        default: handleOne()
        }
    }

    func drain() { while !consumer.unhandled.isEmpty { handleOne() } }

    private func adaptPrefetch() {
        let finished = random(below: 2) == 0 ? consumer.unhandled.count : random(below: 20)
        let held = consumer.unhandled.count { $0.generation == consumer.machine.generation }
        let actions = consumer.adaptPrefetch(finished: finished)
        #expect(actions.isEmpty || finished >= held)
        perform(actions)
    }

    private func deliver() {
        let wasFetching = isFetching
        isFetching = false
        if wasFetching, random(below: 5) == 0 { return perform(consumer.fetchNothing()) }
        guard wasFetching || unacknowledged.count < prefetch ?? 0 else { return }
        let events = 1 + random(below: 2)
        let bytes = random(below: 200) == 0 ? 20 << 20 : 200
        let actions = consumer.deliver(events: events, bytes: bytes, isSuspect: random(below: 2) == 0)
        unacknowledged[consumer.lastTag] = Array(consumer.unhandled.suffix(events))
        perform(actions)
    }

    private func handleOne() {
        if consumer.unhandled.isEmpty { return }
        let index = random(below: consumer.unhandled.count)
        let delivery = consumer.unhandled[index]
        unacknowledged[delivery.tag]?.removeAll { $0 === delivery }
        perform(consumer.handle(at: index))
    }

    private func close() {
        isOpen = false
        isFetching = false
        prefetch = nil
        unacknowledged = [:]
        consumer.close()
    }

    private func perform(_ actions: TestConsumer.Actions) {
        for action in actions {
            #expect(isOpen || action == .openChannel)
            switch action {
            case .openChannel:
                #expect(!isOpen && !isWithdrawn)
                isOpen = true
            case .fetch:
                #expect(!isFetching && prefetch == nil && unacknowledged.isEmpty)
                isFetching = true
            case .subscribe(let size, _):
                #expect(!isFetching && prefetch == nil && size > 0 && size <= 1_024)
                prefetch = Int(size)
            case .cancel:
                #expect(unacknowledged.count >= prefetch ?? .max)
                prefetch = nil
                drain()
                #expect(unacknowledged.isEmpty)
            case .acknowledge(let tag, let multiple):
                #expect(unacknowledged[tag] != nil)
                for (covered, events) in unacknowledged where covered == tag || (multiple && covered < tag) {
                    #expect(events.isEmpty)
                    unacknowledged[covered] = nil
                    acknowledged += 1
                }
            case .closeChannel, .reconnect: close()
            case .republishWaiting: Issue.record("only a handover republishes messages")
            }
        }
    }
}
