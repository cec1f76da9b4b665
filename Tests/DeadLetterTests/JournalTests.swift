import CarameloAMQP
import CarameloConnections
import CarameloSupport
import Testing

@testable import CarameloDeadLetter

/// A stream that is deleted and declared again stands for one that has lost its entries with the power.
@Suite struct JournalTests {
    @Test("the journal brings lost entries back once and in order, until it is trimmed")
    func restores() async throws {
        try await TestSystem.with([], hasBrokerUsers: false) { system in
            // The store's connections block their thread, which other tests must not need.
            let thread = ConnectionThread(name: "journal")
            defer { thread.stop() }
            try await Task(executorPreference: thread) { try check(AMQPAddress.list(system.amqpURL)) }.value
        }
    }

    private func check(_ broker: [AMQPAddress]) throws {
        let journal = Journal(stream: "letters")
        var link = try StoreLink.open(broker, "test")
        func restored(isLost: Bool) throws -> [UInt8] {
            if isLost { try link.use { try $0.deleteQueue("letters", channel: $1) } }
            link = try StoreLink.open(broker, "test")
            try link.declare("letters")
            try journal.restore(at: broker, on: link)
            var found: [UInt8] = []
            try link.read("letters") { message, _ in if message.body.count == 1 { found += message.body } }
            return found
        }
        func append(_ numbers: [UInt8]) throws {
            let end = try link.end(of: "letters")
            try journal.send(numbers.map { AMQPMessage(body: [$0]) }, from: end, on: link)
            try link.settle()
            try link.unsubscribe()
        }
        // Each reading appends a marker, so the journal will name an offset far beyond the end of the new stream.
        for _ in 0..<8 { #expect(try restored(isLost: false).isEmpty) }
        try append([1, 2])
        try append([3])
        #expect(try restored(isLost: false) == [1, 2, 3])
        #expect(try restored(isLost: true) == [1, 2, 3])
        let mark = try journal.read(on: link)
        try append([4])
        // The second time, as for another replica, the mark is gone.
        for _ in 0..<2 { _ = try journal.read(deletingUpTo: mark, on: link) }
        #expect(try restored(isLost: true) == [4])
    }
}
