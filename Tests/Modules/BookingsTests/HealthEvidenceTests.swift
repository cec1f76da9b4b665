import CarameloContract
import Testing

@testable import CarameloHealth

@Suite("The health page claims only what it knows")
struct HealthEvidenceTests {
    private var system = WatchedInstallation()

    @Test("The time of a booking is unknown soon after the last confirmation")
    mutating func bookingTime() {
        system.lastConfirmation = system.time
        system.watch(seconds: 3)
        #expect(system.latest(.bookingTime) == 40)
        system.watch(seconds: 4)
        #expect(system.latest(.bookingTime) == nil)
    }

    @Test(
        "A lost replica stays listed, and needs attention until it is replaced",
        arguments: [HealthReporter.pricing, .stats])
    mutating func lost(_ service: HealthReporter) {
        let name = service.rawValue
        system.replicas[service]?.removeFirst()
        system.watch(seconds: 100)
        #expect(system.listed(service) == ["\(name) 2: ok", "\(name) 1: lost"])
        #expect(system.report.findings.map(\.text) == ["\(name) has lost 1 replica without replacement (\(name) 1)"])
        #expect(system.report.status == .ok && !system.report.isAllWell)
        #expect(!String(decoding: JSON.encode(system.report.replicas), as: UTF8.self).contains("lost"))
        system.start(service)
        system.watch(seconds: 4)
        #expect(system.listed(service)?.last == "\(name) 1: replaced" && system.report.isAllWell)
    }

    @Test("The replicas of a stopped service are not forgotten")
    mutating func stopped() {
        system.replicas[.pricing] = []
        system.watch(seconds: 20)
        var history = system.history
        history.forget(before: 15)
        #expect(history.endedReplicas == 2 && system.listed(.pricing) == ["pricing 1: lost", "pricing 2: lost"])
        #expect(system.report.findings.map(\.code) == ["stopped"])
    }

    @Test("An orderly stop loses no replica, and a required service stays listed without replicas")
    mutating func orderly() {
        system.stop(.pricing)
        system.watch(seconds: 4)
        #expect(system.listed(.pricing) == ["pricing 2: ok"] && system.report.isAllWell)
        system.stop(.pricing)
        system.watch(seconds: 4)
        #expect(system.listed(.pricing) == [] && system.listed(.assistant) == nil)
    }

    @Test("All is never well above an incident that lasts")
    mutating func lastingIncident() {
        system.isBrokerDown = true
        system.watch(seconds: 10)
        system.isBrokerDown = false
        system.replicas[.pricing]?.removeLast()
        for _ in 1...30 {
            system.watch(seconds: 1)
            #expect(!system.report.isAllWell)
        }
    }

    @Test("A late reply does not replace a newer reply")
    mutating func lateReply() {
        delayReplies()
        system.replicas[.pricing]?[0].isStopping = true
        system.watch(seconds: 2)
        system.deliverLateReplies()
        #expect(system.latest(.rate(.pricing)) == Double(2 * WatchedInstallation.pricingRate))
        system.replicas[.pricing]?.removeFirst()
        system.watch(seconds: 5)
        #expect(system.incidents == ["pricing shut down a replica (2 → 1)"])
    }

    @Test("A late reply does not bring back a replica that has ended")
    mutating func lateReplyOfEndedReplica() {
        delayReplies()
        system.stop(.pricing)
        system.watch(seconds: 2)
        system.deliverLateReplies()
        #expect(system.latest(.replicas(.pricing)) == 1)
        system.watch(seconds: 5)
        #expect(system.incidents == ["pricing shut down a replica (2 → 1)"])
    }

    /// Holds back one round of replies of pricing's first replica.
    private mutating func delayReplies() {
        system.replicas[.pricing]?[0].isLate = true
        system.watch(seconds: 1)
        system.replicas[.pricing]?[0].isLate = false
    }
}
