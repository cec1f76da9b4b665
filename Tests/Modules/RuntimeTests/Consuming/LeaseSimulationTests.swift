import CarameloAMQP
import Glibc
import Testing

@testable import CarameloRuntime

@Suite("Three replicas that share a lease") struct LeaseSimulationTests {
    private let cluster = LeaseSimulation()

    @Test("a consumer on a lost node is replaced after 150 s, when its messages are back")
    func lostNode() {
        cluster.publish(3)
        cluster.run(seconds: 1, stores: false)
        cluster.disconnectConsumer(losingNode: true)
        cluster.publish(3)
        cluster.run(seconds: 149)
        #expect(cluster.stored.isEmpty)
        cluster.run(seconds: 2)
        #expect(cluster.stored == [1, 2, 3, 4, 5, 6])
    }

    @Test("a broker that is slow once a minute does not restart the wait")
    func slowBroker() {
        cluster.publish(3)
        cluster.run(seconds: 1, stores: false)
        cluster.disconnectConsumer(losingNode: true)
        for second in 1...152 {
            cluster.isSlow = second.isMultiple(of: 60)
            cluster.run(seconds: 1)
        }
        #expect(cluster.stored == [1, 2, 3])
    }

    @Test("a long election delays the takeover until the new leader has requeued the messages")
    func longElection() {
        cluster.publish(3)
        cluster.run(seconds: 1, stores: false)
        cluster.disconnectConsumer(losingNode: true)
        cluster.hasLeader = false
        cluster.publish(3)
        cluster.run(seconds: 200)
        cluster.hasLeader = true
        cluster.run(seconds: 77)
        #expect(cluster.stored == [1, 2, 3, 4, 5, 6])
    }

    @Test("a released lease is taken over within 2 s although a node is lost")
    func handover() {
        cluster.run(seconds: 1)
        cluster.disconnectConsumer(losingNode: true)
        cluster.run(seconds: 152)
        cluster.releaseLease()
        cluster.publish(1)
        cluster.run(seconds: 2)
        #expect(cluster.stored == [1])
    }

    @Test("a disconnected consumer is replaced within 2 s if messages are ready")
    func disconnected() {
        cluster.publish(3)
        cluster.run(seconds: 1, stores: false)
        cluster.disconnectConsumer(losingNode: false)
        cluster.run(seconds: 2)
        #expect(cluster.stored == [1, 2, 3])
    }

    @Test("a consumer that renews its lease keeps it, with or without a leader", arguments: [true, false])
    func liveConsumer(hasLeader: Bool) {
        cluster.publish(3)
        cluster.run(seconds: 1, stores: false)
        cluster.hasLeader = hasLeader
        cluster.run(seconds: 400, stores: false)
        #expect(cluster.term == 1)
    }

    @Test("random faults neither lose messages nor change their order", arguments: 1...20)
    func randomFaults(seed: Int) {
        var state = UInt32(seed)
        func random(below limit: Int) -> Int { Int(rand_r(&state)) % limit }
        for _ in 1...200 {
            cluster.publish(random(below: 4))
            let fault = random(below: 40)
            if fault < 5 { cluster.disconnectConsumer(losingNode: fault == 0) }
            if fault > 36 { cluster.restoreNodes() }
            if fault == 5 || fault == 6 { cluster.releaseLease() }
            cluster.hasLeader = random(below: 8) > 0
            cluster.isSlow = random(below: 8) == 0
            cluster.run(seconds: 1 + random(below: 8), stores: random(below: 2) == 0)
        }
        cluster.hasLeader = true
        cluster.isSlow = false
        cluster.run(seconds: 320)
        #expect(cluster.stored == Array(1...cluster.published))
        #expect(cluster.term > 1)
    }
}

/// A queue of numbered messages, the store of its lease, and replicas that apply the rule for takeovers.
private final class LeaseSimulation {
    private final class Replica {
        let consumer = TestConsumer(prefetch: 256, needsLease: true)
        var rule = TakeoverRule(failoverTime: .seconds(150))
        var held: [Int] = []
    }

    var hasLeader = true
    var isSlow = false
    private(set) var published = 0
    private(set) var stored: [Int] = []
    private(set) var term = 0
    private let replicas = [Replica(), Replica(), Replica()]
    private var time = Duration.zero
    private var renewedAt = Duration.seconds(-1_000)
    private var ready: [Int] = []
    private var lostConsumers = 0
    private var lostAtRelease: Int?
    /// For how much longer the queue needs a leader before it requeues stranded messages.
    private var leaderTime = Duration.zero
    /// The messages of lost consumers, and when the broker requeues them.
    private var stranded: [Int] = []
    private var requeueTime = Duration.zero

    private var active: [Replica] { replicas.filter { $0.consumer.machine.isSubscribed } }
    private var counts: QueueCounts { hasLeader ? (ready.count, active.count + lostConsumers) : (0, 0) }

    func publish(_ count: Int) {
        for _ in 0..<count {
            published += 1
            ready.append(published)
        }
    }

    func disconnectConsumer(losingNode: Bool) {
        guard let replica = active.first else { return }
        if losingNode {
            lostConsumers += 1
            stranded += replica.held
            requeueTime = time + .seconds(135)
            leaderTime = .seconds(67)
        } else {
            ready = replica.held + ready
        }
        replica.held = []
        replica.consumer.close()
    }

    func releaseLease() {
        if !active.isEmpty { lostAtRelease = lostConsumers }
        disconnectConsumer(losingNode: false)
    }

    func restoreNodes() {
        leaderTime = .zero
        lostConsumers = 0
        requeueTime = time
    }

    /// - Parameter stores: whether the consumer stores and acknowledges its messages, or only holds them.
    func run(seconds: Int, stores: Bool = true) {
        for _ in 0..<2 * seconds {
            time += .milliseconds(500)
            if hasLeader { leaderTime -= .milliseconds(500) }
            if time >= requeueTime, leaderTime <= .zero {
                ready = stranded + ready
                stranded = []
            }
            for replica in replicas {
                replica.consumer.now += .milliseconds(500)
                if replica.consumer.machine.term?.number == term { renewedAt = time }
                inspect(by: replica)
            }
            if active.count > 1 { Issue.record("several consumers at \(time)") }
            guard hasLeader, let replica = active.first else { continue }
            replica.consumer.deliver(ready.count)
            replica.held += ready
            ready = []
            guard stores else { continue }
            replica.consumer.handleAll()
            stored += replica.held
            replica.held = []
        }
    }

    private func inspect(by replica: Replica) {
        let status = LeaseStatus(term: term, age: time - renewedAt, lostConsumers: lostAtRelease)
        // Without a leader, the fetch fails.
        guard replica.rule.allowsTakeover(of: status, isSlow ? nil : counts, at: replica.consumer.now), hasLeader else {
            return
        }
        lostAtRelease = nil
        term += 1
        renewedAt = time
        replica.consumer.takeOver(term: term, counts)
    }
}
