import CarameloAMQP
import CarameloClient
import CarameloContract
import CarameloLocking
import CarameloSupport
import Foundation
import Testing

@Suite("The library consumes a publisher's queue", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct LibraryQueueTests {
    private struct HandlerFailure: Error {}

    /// A client with the permissions from `helm/publishers`, and a separate channel that fills the client's queue.
    private final class Publisher {
        let name: String
        let client: BookingClient
        private var raw: RawChannel

        init(_ system: TestSystem) async throws {
            let (name, url) = try await system.addPublisher("shop")
            self.name = name
            client = try BookingClient(url: url, name: "web")
            raw = try RawChannel(system.amqpURL)
        }

        func publish(_ body: [UInt8]) throws {
            try raw.publish(body, to: Exchange.bookingOutcomes, key: name + ".confirmed")
        }

        func publish(_ numbers: ClosedRange<Int>) throws {
            for number in numbers { try publish(JSON.encode(BookingOutcome.sample(number))) }
        }

        /// Waits until the queue has this many messages that no consumer has received.
        func waitFor(ready: Int, consumers: Int) async throws {
            try await eventually("\(ready) messages are ready, with \(consumers) consumers") {
                try raw.counts(of: name + ".outcomes").map { $0 == (ready, consumers) } ?? false
            }
        }
    }

    private func withPublisher(
        test: String = #function, _ body: (TestSystem, Publisher) async throws -> Void
    ) async throws {
        try await TestSystem.with(["booking-intake"], hasBrokerUsers: false, test: test) { system in
            try await body(system, Publisher(system))
        }
    }

    @Test("a failing handler leaves its message and all later messages in the queue")
    func failingHandler() async throws {
        try await withPublisher { _, publisher in
            try publisher.publish(1...150)
            await #expect(throws: HandlerFailure.self) {
                try await publisher.client.consumeOutcomes { event in
                    guard event.booking.bookingNumber == 3 else { return }
                    // Two messages are acknowledged, and 100 are prefetched.
                    try await publisher.waitFor(ready: 48, consumers: 1)
                    throw HandlerFailure()
                } unknown: {
                    Issue.record("unknown: \($0)")
                }
            }
            try await publisher.waitFor(ready: 148, consumers: 0)
            let numbers = Locked<Set<Int>>([])
            let consumer = Task { [client = publisher.client] in
                try await client.consumeOutcomes { event in
                    numbers.withLock { _ = $0.insert(event.booking.bookingNumber) }
                } unknown: {
                    Issue.record("unknown: \($0)")
                }
            }
            try await eventually("the remaining events are handled") { numbers.withLock { $0 == Set(3...150) } }
            consumer.cancel()
            try await consumer.value
        }
    }

    @Test("unknown and unreadable messages go to their own handler, and do not block the queue")
    func unknownMessages() async throws {
        try await withPublisher { _, publisher in
            let sample = String(decoding: JSON.encode(BookingOutcome.sample(1)), as: UTF8.self)
            let others = [
                sample.replacing("booking.confirmed", with: "booking.upgraded"),
                sample.replacing("booking.confirmed", with: "booking.changed"), #"{"event": "booking.confirmed"}"#,
                #"{"ok": false, "code": "request_id_reused"}"#, "not JSON",
            ]
            for body in others { try publisher.publish(Array(body.utf8)) }
            try publisher.publish(1...1)
            var bodies: [String] = []
            await #expect(throws: HandlerFailure.self) {
                try await publisher.client.consumeOutcomes { _ in
                    throw HandlerFailure()
                } unknown: {
                    bodies.append(String(decoding: $0.message.body, as: UTF8.self))
                }
            }
            #expect(bodies == others)
            try await publisher.waitFor(ready: 1, consumers: 0)
        }
    }

    @Test("after a lost connection, the consumer continues with the unacknowledged messages")
    func lostConnection() async throws {
        try await withPublisher { system, publisher in
            try publisher.publish(1...3)
            let interruptions = Locked<[Bool]>([])
            var numbers: [Int] = []
            await #expect(throws: HandlerFailure.self) {
                try await publisher.client.consumeOutcomes { event in
                    numbers.append(event.booking.bookingNumber)
                    if numbers.count == 1 {
                        try await eventually("the connection is closed") {
                            try await system.broker("DELETE", "connections/username/\(publisher.name)")
                            return interruptions.withLock { !$0.isEmpty }
                        }
                        try await eventually("the connection is open") { interruptions.withLock { $0.last == false } }
                        try publisher.publish(4...4)
                    }
                    if event.booking.bookingNumber == 4 { throw HandlerFailure() }
                } unknown: {
                    Issue.record("unknown: \($0)")
                } onInterruption: { error in
                    interruptions.withLock { $0.append(error != nil) }
                }
            }
            #expect(numbers.sorted() == [1, 1, 2, 3, 4])
            try await publisher.waitFor(ready: 1, consumers: 0)
        }
    }

    @Test("a missing queue and another publisher's queue are errors")
    func wrongQueue() async throws {
        try await withPublisher { system, publisher in
            let other = try await system.addPublisher("other").name
            for (client, owner) in [(system.client, "nobody"), (publisher.client, other)] {
                let error = await #expect(throws: ClientError.self) {
                    try await client.consumeOutcomes(of: owner, { _ in }, unknown: { _ in })
                }
                guard case .refused(let text) = error else { throw TestFailure("not refused: \(owner)") }
                #expect(text.contains("\(owner).outcomes"))
            }
        }
    }
}
