import CarameloAMQP
import CarameloClient
import CarameloContract
import CarameloSupport
import Foundation
import Testing

/// In each test, another listener receives the events of all publishers, which would hide a loss from `mandatory`.
@Suite(
    "A publisher's queue that cannot take an event",
    .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct PublisherQueueTests {
    /// Sells a seat with a publisher's login, and returns the request id.
    @discardableResult
    private func sell(as url: String) async throws -> String {
        let client = try BookingClient(url: url, name: "web")
        let request = SampleRequest()
        _ = try await client.request(request.body, requestID: request.id, timeout: .hang)
        await client.close()
        return request.id
    }

    private func administer(_ line: String, _ system: TestSystem) async throws {
        try await system.command(line, "--url", system.adminURL.replacing("//", with: "//guest:guest@"))
    }

    private func waitUntilNothingIsKept(_ system: TestSystem, of name: String) async throws {
        try await eventually("health no longer names the publisher") {
            let health = try await system.health()
            return health.isWell && !health.text.contains(name)
        }
        #expect(try await system.stored("SELECT count(*) FROM refused_events") == 0)
    }

    @Test("is a problem while it is missing, and gets the cancellation after the setup")
    func missingQueue() async throws {
        try await TestSystem.with(hasBrokerUsers: true) { system in
            let (name, url) = try await system.addPublisher("shop")
            var other = try RawChannel(system.amqpURL)
            try other.listen("other", to: "booking_outcomes", key: "#")
            let id = try await sell(as: url)
            #expect(try other.take(1).count == 1)
            try await system.broker("DELETE", "queues/\(system.name)/\(name).outcomes")
            #expect(try await system.ask("booking.cancel", #"{"request_id": "\#(id)"}"#).ok)
            try await eventually("health names the publisher") {
                let health = try await system.health()
                return !health.isWell && health.text.contains("\(name).outcomes does not exist")
            }

            try await administer("broker setup", system)
            var shop = try RawChannel(url)
            try shop.consume("\(name).outcomes")
            let event = try #require(try shop.take(1).first)
            #expect(event.message.type == "booking.cancelled" && event.routingKey == "\(name).cancelled")
            try await waitUntilNothingIsKept(system, of: name)
        }
    }

    @Test("gets each event once by either of its bindings, and is not missed after its publisher's removal")
    func bindingAndRemoval() async throws {
        try await TestSystem.with(hasBrokerUsers: true) { system in
            let (name, url) = try await system.addPublisher("shop")
            var other = try RawChannel(system.amqpURL)
            try other.listen("other", to: "booking_outcomes", key: "#")
            var shop = try RawChannel(url)
            try shop.consume("\(name).outcomes")
            var ids = [try await sell(as: url)]
            var events = try shop.take(1)
            try await system.broker("DELETE", "bindings/\(system.name)/e/booking_outcomes/q/\(name).outcomes/\(name).*")
            ids.append(try await sell(as: url))
            events += try shop.take(1)
            #expect(try events.map { try JSON.decode(BookingOutcome.self, from: $0.message.body).requestID } == ids)
            shop.close()

            try await system.broker("DELETE", "queues/\(system.name)/\(name).outcomes")
            #expect(try await system.ask("booking.cancel", #"{"request_id": "\#(ids[0])"}"#).ok)
            try await eventually("health names the publisher") { try await system.health().text.contains(name) }
            try await administer("publisher remove \(name)", system)
            try await waitUntilNothingIsKept(system, of: name)
        }
    }

    @Test("loses nothing while it is full, and causes no duplicates for other listeners")
    func fullQueue() async throws {
        try await TestSystem.with(hasBrokerUsers: true) { system in
            let (name, url) = try await system.addPublisher("shop")
            try await system.broker(
                "PUT", "operator-policies/\(system.name)/small",
                #"{"pattern": "\\.outcomes$", "apply-to": "queues", "definition": {"max-length": 2}}"#)
            var other = try RawChannel(system.amqpURL)
            try other.listen("other", to: "booking_outcomes", key: "#")
            var ids: Set<String> = []
            try await eventually("the queue is full") {
                ids.insert(try await sell(as: url))
                return try await system.stored("SELECT count(*) FROM refused_events") >= 3
            }
            try await eventually("two attempts have failed") {
                try await system.stored("SELECT count(*) FROM refused_keys WHERE failures >= 2") == 1
            }
            let health = try await system.health()
            #expect(health.isWell && health.text.contains("\(name).outcomes is full"))
            // A later event follows any duplicates.
            let last = try await system.book().requestID
            let seen = try other.take(ids.count + 1).map {
                try JSON.decode(BookingOutcome.self, from: $0.message.body).requestID
            }
            #expect(Set(seen) == ids.union([last]))

            try await system.broker("DELETE", "operator-policies/\(system.name)/small")
            var shop = try RawChannel(url)
            try shop.consume("\(name).outcomes")
            var received: Set<String> = []
            try await eventually("the publisher has every event") {
                for event in try shop.take(.max, within: 0.1) {
                    received.insert(try JSON.decode(BookingOutcome.self, from: event.message.body).requestID)
                }
                return received == ids
            }
            try await waitUntilNothingIsKept(system, of: name)
        }
    }
}
