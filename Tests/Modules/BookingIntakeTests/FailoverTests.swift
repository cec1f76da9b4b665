import CarameloContract
import CarameloPostgres
import CarameloRuntime
import CarameloSupport
import Testing

@testable import CarameloBookingIntake

@Suite("Leases and drain checks after the loss of a broker node", .enabled(if: TestEnvironment.hasServers))
struct FailoverTests {
    private let queue = QueueName.intakeChanges

    @Test("a lease is acquired only if nobody has renewed or acquired it since it was read")
    func acquisition() async throws {
        try await Intake.with { intake in
            let inbox = intake.handlers.inbox
            let unused = try await inbox.status(of: queue)
            #expect(try await inbox.acquire(queue, after: unused) == 1)
            #expect(try await inbox.acquire(queue, after: unused) == nil)
            try await intake.execute("UPDATE leases SET acquired_at = now() - interval '2 hours'")
            let old = try await inbox.status(of: queue)
            #expect(try await inbox.renew(queue, term: 1))
            #expect(try await inbox.acquire(queue, after: old) == nil)
            try await intake.execute("UPDATE leases SET acquired_at = now() - interval '3 hours'")
            #expect(try await inbox.acquire(queue, after: old) == 2)
            #expect(try await !inbox.renew(queue, term: 1))
        }
    }

    @Test("a release keeps the given age, ends the renewals, and applies to its own term only")
    func release() async throws {
        try await Intake.with { intake in
            let inbox = intake.handlers.inbox
            _ = try await inbox.acquire(queue, after: inbox.status(of: queue))
            try await inbox.release(queue, as: LeaseStatus(term: 1, age: .seconds(3_600), lostConsumers: 2))
            #expect(try await !inbox.renew(queue, term: 1))
            let released = try await inbox.status(of: queue)
            #expect(released.age >= .seconds(3_600) && released.lostConsumers == 2)
            #expect(try await inbox.acquire(queue, after: released) == 2)
            try await inbox.release(queue, as: released)
            #expect(try await inbox.status(of: queue).lostConsumers == nil)
        }
    }

    @Test("a drain check waits for a silent consumer until it has been silent for the failover time")
    func lostConsumer() async throws {
        try await Intake.with { intake in
            let survivor = InboxBroker(consumers: 2)
            try await intake.report([survivor, InboxBroker(consumers: 2)])
            try await intake.report([survivor], rounds: 6)
            #expect(try await !intake.drains(survivor))
            try await intake.report([survivor])
            #expect(try await intake.drains(survivor))
        }
    }

    @Test("a lost consumer is still known after the broker's count was too low for a moment")
    func lowCount() async throws {
        try await Intake.with { intake in
            let survivor = InboxBroker(consumers: 2)
            try await intake.report([survivor, InboxBroker(consumers: 2)])
            for _ in 1...3 {
                try await intake.report([survivor], rounds: 3)
                try await intake.report([InboxBroker(id: survivor.id, consumers: 1)])
            }
            #expect(try await intake.drains(survivor))
        }
    }

    @Test("silence does not count while the queue has no leader")
    func noLeader() async throws {
        try await Intake.with { intake in
            let survivor = InboxBroker(consumers: nil)
            try await intake.report([survivor, InboxBroker(consumers: nil)])
            try await intake.report([survivor], rounds: 10)
            #expect(try await !intake.drains(InboxBroker(consumers: 2)))
        }
    }

    @Test("a drain check always waits for a consumer that still reports")
    func busyConsumer() async throws {
        try await Intake.with { intake in
            let replicas = [InboxBroker(consumers: 2), InboxBroker(consumers: 2)]
            try await intake.report(replicas, rounds: 10)
            #expect(try await !intake.drains(replicas[0]))
        }
    }

    @Test("a consumer that never reports is not mistaken for a consumer that the broker has dropped")
    func unknownConsumer() async throws {
        try await Intake.with { intake in
            let survivor = InboxBroker(consumers: 1)
            try await intake.report([survivor, InboxBroker(consumers: 2)])
            try await intake.report([survivor], rounds: 10)
            #expect(try await !intake.drains(InboxBroker(consumers: 2)))
        }
    }

    @Test("a drain check waits only for the failover time for a consumer that was lost before its first report")
    func unreportedConsumer() async throws {
        try await Intake.with { intake in
            let survivor = InboxBroker(consumers: 2)
            try await intake.report([survivor])
            #expect(try await !intake.drains(survivor))
            try await intake.report([survivor], rounds: 6)
            #expect(try await !intake.drains(survivor))
            try await intake.report([survivor])
            #expect(try await intake.drains(survivor))
        }
    }

    @Test("a drain check waits for a request in a retry queue, whichever replica has sent it there")
    func retriedRequest() async throws {
        try await Intake.with { intake in
            let (inbox, restarted) = (intake.handlers.inbox, InboxBroker())
            try await inbox.expectRetry(in: QueueName.intakeRequests, after: .seconds(600))
            try await inbox.expectRetry(in: QueueName.intakeRequests, after: .seconds(1))
            try await intake.execute("UPDATE drains SET retries_due_at = retries_due_at - interval '1 minute'")
            #expect(try await !intake.drains(restarted))
            try await intake.execute("UPDATE drains SET retries_due_at = retries_due_at - interval '10 minutes'")
            #expect(try await intake.drains(restarted))
            // The clock has been set back.
            try await intake.execute("UPDATE drains SET retries_due_at = now() + interval '1 year'")
            #expect(try await intake.drains(restarted))
        }
    }

    @Test("a drain check waits for a new consumer that has reported only after an earlier check")
    func lateReport() async throws {
        try await Intake.with { intake in
            let replicas = [InboxBroker(consumers: 2), InboxBroker(consumers: 2)]
            try await intake.report([replicas[0]])
            #expect(try await !intake.drains(replicas[0]))
            try await intake.report(replicas, rounds: 10)
            #expect(try await !intake.drains(replicas[0]))
        }
    }
}

extension Intake {
    /// Lets the replicas report their consumers. All earlier reports are overdue at the start of each round, and no
    /// report becomes overdue within a round.
    fileprivate func report(_ replicas: [InboxBroker], rounds: Int = 1) async throws {
        for _ in 0..<rounds {
            try await execute("UPDATE consumers SET checked_at = now() - interval '1 hour'")
            for replica in replicas {
                try await ConsumerRegistry(inbox: handlers.inbox).runOnce(replica)
                try await execute("UPDATE consumers SET checked_at = now() + interval '1 hour'")
            }
        }
    }

    /// Whether the confirmation of one replica completes a check.
    fileprivate func drains(_ replica: InboxBroker) async throws -> Bool {
        try await execute("UPDATE drains SET drained_at = NULL, empty_at = NULL")
        try await QueueDrain(database: handlers.database, failoverTime: .seconds(30)).check(
            [QueueName.intakeRequests], replica)
        return try await !handlers.database.run("SELECT queue FROM drains WHERE drained_at IS NOT NULL").isEmpty
    }
}
