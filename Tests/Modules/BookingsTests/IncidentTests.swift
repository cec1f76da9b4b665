import CarameloContract
import CarameloHTML
import CarameloLanguages
import Testing

@testable import CarameloHealth

@Suite("One incident for each fault")
struct IncidentTests {
    private var system = WatchedInstallation()
    private var faults: [Incident.Kind] { system.history.incidents.filter(\.isFault).map(\.kind) }

    @Test("A rollout is no fault")
    mutating func rollout() {
        for _ in 1...2 {
            system.start(.pricing)
            system.watch(seconds: 4)
            system.stop(.pricing)
            system.watch(seconds: 4)
        }
        #expect(faults.isEmpty && system.incidents.last == "pricing shut down a replica (3 → 2)")
    }

    @Test("Scaling back is no fault, but a kill after scaling out is")
    mutating func scaling() {
        system.stop(.notifier)
        system.start(.pricing)
        system.watch(seconds: 4)
        system.replicas[.pricing]?.removeLast()
        system.watch(seconds: 4)
        #expect(faults == [.replicasLost(.pricing)])
    }

    @Test("Outdated counts of consumers are no loss")
    mutating func outdatedCounts() {
        for count in [1, 3, 2, 1, 0, 2] {
            system.outdatedPricingCount = count
            system.watch(seconds: 3)
        }
        #expect(system.incidents.isEmpty)
    }

    @Test("A slow replica is one incident, but replicas that are slow together are none")
    mutating func slow() {
        for index in 0...1 {
            system.replicas[.stats]?[index].delay = 500
            system.watch(seconds: 2)
        }
        system.replicas[.pricing]?[0].delay = 500
        system.watch(seconds: 10)
        system.replicas[.pricing]?[0].delay = nil
        system.watch(seconds: 2)
        #expect(system.incidents == ["pricing: a replica is slow: recovered after 10 s"])
    }

    @Test("A restart during an outage does not end the outage")
    mutating func restartInOutage() {
        system.isDatabaseDown = true
        system.watch(seconds: 5)
        for _ in 1...2 { system.stop(.bookingIntake) }
        system.watch(seconds: 8)
        system.start(.bookingIntake)
        system.replicas[.bookingIntake]?[0].isStarting = true
        system.watch(seconds: 8)
        #expect(system.incidents.first == "PostgreSQL failed: not recovered for 24 s")
        #expect(system.problems == ["server_fails"])
    }

    @Test("A missing queue is one incident, although it stalls other steps")
    mutating func missingQueue() {
        system.missingQueue = QueueName.notifierSettled
        system.unconsumedQueue = QueueName.intakeAftersales
        system.watch(seconds: 20)
        #expect(faults == [.topologyMissing])
    }

    @Test("A kill during an orderly shutdown of another replica stays visible")
    mutating func killInRollout() {
        system.start(.pricing)
        system.watch(seconds: 4)
        system.stop(.pricing)
        system.replicas[.pricing]?.removeLast()
        system.watch(seconds: 4)
        #expect(faults == [.replicasLost(.pricing)])
    }

    @Test("An outage lasts until its steps work again, and does not hide a kill")
    mutating func outage() {
        system.isDatabaseDown = true
        system.unconsumedQueue = QueueName.intakeAftersales
        system.watch(seconds: 4)
        system.replicas[.bookingIntake]?.removeLast()
        system.watch(seconds: 4)
        system.isDatabaseDown = false
        system.watch(seconds: 9)
        system.unconsumedQueue = nil
        system.watch(seconds: 2)
        #expect(faults == [.serverFailed(.bookingIntake), .replicasLost(.bookingIntake)])
        #expect(system.incidents.first == "PostgreSQL failed: recovered after 17 s")
    }

    @Test("A crash loop is one incident, which counts the crashes")
    mutating func crashLoop() {
        for _ in 1...3 {
            system.replicas[.pricing]?.removeLast()
            system.watch(seconds: 2)
            system.start(.pricing)
            system.watch(seconds: 2)
        }
        #expect(system.incidents == ["pricing lost a replica 3 times (2 → 1): recovered after 10 s"])
        #expect(system.report.findings.map(\.code) == ["replica_crashes"])
    }

    @Test("Connections that several services lose together are blamed on the broker, unless a replica stays away")
    mutating func closedConnections() {
        let pricing = system.replicas.removeValue(forKey: .pricing)
        system.replicas[.candyAccounting]?.removeLast()
        system.watch(seconds: 1)
        system.replicas[.pricing] = pricing
        for service in HealthReporter.allCases { system.replicas[service]?[0].lostConnections += 1 }
        system.watch(seconds: 25)
        #expect(faults == [.brokerFailed, .replicasLost(.candyAccounting)])
    }

    @Test("The live list shows every fault, however many changes follow")
    mutating func list() {
        system.replicas[.stats]?.removeLast()
        system.start(.stats)
        for _ in 1...10 {
            system.start(.pricing)
            system.watch(seconds: 3)
        }
        let picture = SystemPicture(system.history, showing: .latest, in: .english) { "\($0)" }
        #expect(picture.incidentList.markup.contains("stats lost a replica"))
    }
}
