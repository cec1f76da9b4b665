import CarameloContract
import CarameloHTML
import CarameloLanguages
import Testing

@testable import CarameloHealth

@Suite("Watching the health")
struct HealthWatchTests {
    @Test("A healthy installation has no incident, and its rates are the sums of its replicas' rates")
    func healthy() {
        var system = WatchedInstallation()
        system.watch(seconds: 30)
        #expect(system.incidents.isEmpty && system.problems.isEmpty)
        #expect(system.latest(.replicas(.changes)) == 2)
        #expect(system.latest(.rate(.pricing)) == Double(2 * WatchedInstallation.pricingRate))
        #expect(system.history.endedReplicas == 0 && system.history.backlog == 0)
        #expect(system.latest(.bookingTime) == 40)
    }

    @Test(
        "A lost replica is shown after two rounds, is no problem, and is recovered by its successor",
        arguments: [HealthReporter.pricing, .bookingIntake])
    func lost(_ service: HealthReporter) {
        var system = WatchedInstallation()
        system.replicas[service]?.removeFirst()
        system.watch(seconds: 11)
        #expect(system.incidents == ["\(service.rawValue) lost a replica (2 → 1): not replaced for 9 s"])
        #expect(system.problems.isEmpty)
        system.start(service)
        system.watch(seconds: 10)
        #expect(system.incidents == ["\(service.rawValue) lost a replica (2 → 1): recovered after 11 s"])
        #expect(system.history.endedReplicas == 1)
    }

    @Test(
        "A service without replicas is stopped until one returns, even if it reported the counts",
        arguments: HealthReporter.allCases.filter { $0 != .assistant })
    func stopped(_ service: HealthReporter) {
        var system = WatchedInstallation()
        system.replicas[service] = []
        system.watch(seconds: 3)
        #expect(system.problems == ["stopped"])
        system.watch(seconds: 12)
        system.start(service)
        for _ in 1...10 {
            system.watch(seconds: 1)
            #expect(!system.problems.contains("no_reply"))
        }
        #expect(system.problems.isEmpty && system.history.endedReplicas == 2)
        #expect(system.incidents.count == 1)
        #expect(
            system.incidents.first?.hasPrefix("\(service.rawValue) stopped (2 → 0 replicas): recovered after") == true)
    }

    @Test("A restart between two samples is told from an added replica")
    func restarted() {
        var system = WatchedInstallation()
        system.replicas[.pricing]?.removeFirst()
        system.start(.pricing)
        system.watch(seconds: 4)
        system.start(.notifier)
        system.watch(seconds: 10)
        #expect(
            system.incidents == [
                "pricing lost a replica, which restarted: recovered after 2 s", "notifier gained a replica (2 → 3)",
            ])
    }

    @Test("A frozen replica is a problem, and its disconnection is no recovery")
    func frozen() {
        var system = WatchedInstallation()
        system.replicas[.pricing]?[0].isFrozen = true
        system.watch(seconds: 7)
        #expect(system.problems == ["no_reply"] && system.latest(.replicas(.pricing)) == 1)
        #expect(system.latest(.rate(.pricing)) == Double(WatchedInstallation.pricingRate))
        system.replicas[.pricing]?.removeFirst()
        system.watch(seconds: 2)
        #expect(system.incidents == ["pricing lost a replica (2 → 1): not replaced for 9 s"])
    }

    @Test("A queue without a consumer is a problem only if a takeover would have ended")
    func unconsumed() {
        var system = WatchedInstallation()
        system.unconsumedQueue = QueueName.intakeAftersales
        system.watch(seconds: 4)
        #expect(system.problems.isEmpty)
        system.watch(seconds: 2)
        #expect(system.problems == ["no_consumer"])
        system.unconsumedQueue = nil
        system.watch(seconds: 1)
        #expect(system.incidents == ["the step changes stalled: recovered after 6 s"])
    }

    @Test("The first sample already shows a frozen service", arguments: [HealthReporter.pricing, .bookingIntake])
    func firstSample(_ service: HealthReporter) {
        var system = WatchedInstallation(frozen: service, seconds: 0)
        while system.history.latest == nil { system.watch(seconds: 1) }
        #expect(system.problems == ["no_reply"])
    }

    @Test("A failed server is one incident, although several steps depend on it")
    func server() {
        var system = WatchedInstallation()
        system.isDatabaseDown = true
        system.watch(seconds: 8)
        system.isDatabaseDown = false
        system.watch(seconds: 3)
        #expect(system.incidents == ["PostgreSQL failed: recovered after 8 s"])
    }

    @Test("An outage of the broker is one incident, although the services reconnect one by one")
    func broker() {
        var system = WatchedInstallation()
        system.isBrokerDown = true
        system.watch(seconds: 15)
        #expect(system.problems == ["nobody_replies"] && system.latest(.replicas(.pricing)) == nil)
        #expect(system.history.lastReply == 4.1 && system.history.backlog == nil)
        let pricing = system.replicas.removeValue(forKey: .pricing)
        system.isBrokerDown = false
        system.watch(seconds: 4)
        system.replicas[.pricing] = pricing
        system.watch(seconds: 15)
        #expect(system.history.incidents.map(\.kind) == [.noReplies] && system.history.endedReplicas == 0)
    }

    @Test("Old samples and incidents are forgotten, but a lasting fault is not")
    func forgetting() {
        var system = WatchedInstallation()
        system.replicas[.notifier]?.removeFirst()
        system.replicas[.pricing] = []
        system.watch(seconds: 20)
        var history = system.history
        history.forget(before: 15)
        #expect(history.times.count == 10 && history.values.values.allSatisfy { $0.count == 10 })
        #expect(history.incidents.map(\.kind) == [.stopped(.pricing)])
    }

    @Test("The picture words each state, and its size does not grow with the history")
    func picture() {
        var system = WatchedInstallation()
        func markup(_ language: Language) -> String {
            SystemPicture(system.history, showing: .latest, in: language) { "\($0)" }.html.markup
        }
        system.replicas[.pricing] = []
        system.replicas[.notifier]?.removeFirst()
        system.watch(seconds: 130)
        let early = markup(.english)
        #expect(early.contains("✕ stopped") && early.contains("▲ replica lost") && early.contains("✓ ok"))
        #expect(markup(.spanish).contains("✕ detenido"))
        system.start(.pricing)
        system.watch(seconds: 300)
        #expect(markup(.english).contains("✓ recovered"))
        #expect(markup(.english).utf8.count < early.utf8.count * 3 / 2)
    }
}
