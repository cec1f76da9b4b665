import CarameloContract
import CarameloHTML
import CarameloLanguages
import Testing

@testable import CarameloHealth

@Suite("One incident for each fault")
struct IncidentTests {
    private var system = WatchedInstallation()
    private var faults: [Incident.Kind] { system.history.incidents.filter(\.isFault).map(\.kind) }

    @Test("A rollout is no fault, also from a release that announces no shutdown", arguments: [false, nil])
    mutating func rollout(isStopping: Bool?) {
        for index in 0...1 { system.replicas[.pricing]?[index].isStopping = isStopping }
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
        system.unconsumedQueue = QueueName.aftersales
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
