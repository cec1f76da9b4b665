import CarameloAMQP
import CarameloConnections
import CarameloContract
import CarameloSupport
import Testing

@testable import CarameloDeadLetter
@testable import CarameloRuntime

/// These tests simulate a power loss by deleting a stream and declaring it again.
@Suite("Journal", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct JournalTests {
    @Test("the journal recovers lost records once and in order, until it is trimmed")
    func restores() async throws {
        try await TestSystem.with([], hasBrokerUsers: false) { system in
            // The store's connections block, so they get a thread that other tests do not share.
            let thread = ConnectionThread(name: "journal")
            defer { thread.stop() }
            try await Task(executorPreference: thread) { try check(AMQPAddress.list(system.amqpURL)) }.value
        }
    }

    @Test("every two minutes, the log deletes the journal pages that precede its previous trim")
    func trims() async throws {
        try await TestSystem.with([], hasBrokerUsers: false) { system in
            let settings = try Settings { system.environment[$0] }
            let service = ServiceContext(
                "tests", settings, PrometheusRegistry(), TracingSettings(settings, service: "tests"))
            let log = ReplicatedLog(service: service, memoryLimit: 1 << 20)
            let thread = ConnectionThread(name: "journal")
            defer { thread.stop() }
            func pages() async throws -> Int {
                let journal = RecoveryJournal(stream: try log.withState { $0.generation.stream })
                return try await Task(executorPreference: thread) {
                    var count = 0
                    try StoreConnection.with(settings.broker) { connection in
                        _ = try journal.read(on: connection) { if $0.type == journal.stream { count += 1 } }
                    }
                    return count
                }.value
            }
            try await attempt {
                try await log.start()
                _ = try await log.append(LogRecord(.discard))
                let start = SuspendingClock.now
                // The first round marks the end; the second is too early.
                for seconds in [3_600, 3_700] {
                    await log.maintain(at: start + .seconds(seconds))
                    #expect(try await pages() == 1)
                }
                await log.maintain(at: start + .seconds(3_721))
                #expect(try await pages() == 0)
            } finally: {
                await log.stop()
            }
        }
    }

    @Test("a long journal is read in windows from RabbitMQ 4 on, by one reader at a time, and keeps its order")
    func windows() async throws {
        try await TestSystem.with([], hasBrokerUsers: false) { system in
            let broker = try AMQPAddress.list(system.amqpURL)
            let journal = RecoveryJournal(stream: "letters")
            let isWindowed = try await system.brokerVersion()[0] >= 4
            let count = 5 * StoreConnection.window + 7
            @Sendable func onThread<T: Sendable>(
                _ body: @escaping @Sendable (StoreConnection) throws -> T
            ) async throws -> T {
                let thread = ConnectionThread(name: "journal")
                defer { thread.stop() }
                return try await Task(executorPreference: thread) { try StoreConnection.with(broker, body) }.value
            }
            @Sendable func numbers() async throws -> [Int] {
                try await onThread { connection in
                    var numbers: [Int] = []
                    _ = try journal.read(on: connection) { page in
                        guard let number = page.headers["offset"]?.int else { return }
                        numbers.append(number)
                        guard number == 0, connection.canRaisePrefetch else { return }
                        let look = try connection.use { try $0.counts(of: RecoveryJournal.name, channel: $1) }
                        #expect(look?.messages ?? 0 >= count - StoreConnection.window, "the others are held back")
                    }
                    return numbers
                }
            }
            let mark = try await onThread { connection in
                try connection.declare("letters")
                #expect(connection.canRaisePrefetch == isWindowed)
                // Reading declares the queue.
                var mark = try journal.read(on: connection)
                for number in 0..<count {
                    if number == 300 { mark = try journal.read(on: connection) }
                    try journal.send([AMQPMessage(body: Array("\(number)".utf8))], from: number, on: connection)
                }
                try connection.waitForConfirms()
                return mark
            }
            async let first = numbers()
            async let second = numbers()
            #expect(try await [first, second] == [Array(0..<count), Array(0..<count)])
            _ = try await onThread { try journal.read(deletingUpTo: mark, on: $0) }
            #expect(try await numbers() == Array(300..<count))

            _ = try? await onThread { try journal.read(on: $0) { _ in throw CancellationError() } }
            let records = try await onThread { connection in
                try journal.restore(at: broker, on: connection)
                var records = 0
                try connection.read("letters") { message, _ in if message.body.count <= 3 { records += 1 } }
                return records
            }
            #expect(records == count, "after an interrupted reading nothing counts as lost")
        }
    }

    private func check(_ broker: [AMQPAddress]) throws {
        let journal = RecoveryJournal(stream: "letters")
        var connection = try StoreConnection.open(broker, "test")
        func restored(isLost: Bool) throws -> [UInt8] {
            if isLost { try connection.use { try $0.deleteQueue("letters", channel: $1) } }
            connection = try StoreConnection.open(broker, "test")
            try connection.declare("letters")
            try journal.restore(at: broker, on: connection)
            var found: [UInt8] = []
            try connection.read("letters") { message, _ in if message.body.count == 1 { found += message.body } }
            return found
        }
        func append(_ numbers: [UInt8]) throws {
            let end = try connection.end(of: "letters")
            try journal.send(numbers.map { AMQPMessage(body: [$0]) }, from: end, on: connection)
            try connection.waitForConfirms()
            try connection.unsubscribe()
        }
        // Each read appends a probe, so the journal will record an offset far beyond the end of the new stream.
        for _ in 0..<8 { #expect(try restored(isLost: false).isEmpty) }
        try append([1, 2])
        try append([3])
        #expect(try restored(isLost: false) == [1, 2, 3])
        #expect(try restored(isLost: true) == [1, 2, 3])
        let mark = try journal.read(on: connection)
        try append([4])
        // In the second call the mark is already deleted, as it would be for another replica.
        for _ in 0..<2 { _ = try journal.read(deletingUpTo: mark, on: connection) }
        #expect(try restored(isLost: true) == [4])
    }
}
