import CarameloAMQP
import CarameloContract
import CarameloPostgres
import CarameloRuntime
import CarameloSupport
import Testing

@testable import CarameloBookingIntake

@Suite(
    "Background work of booking-intake, one run at a time",
    .enabled(if: TestEnvironment.hasDatabases, "\(TestEnvironment.databaseHint)"))
struct BackgroundTests {
    /// The messages that one run of the sweeper publishes.
    private func sweep(
        _ sweeper: Sweeper, backlogs: [String: Int?] = [:]
    ) async throws -> [OutgoingMessage] {
        let broker = RecordingBroker(backlogs: backlogs)
        try await sweeper.runOnce(broker)
        return broker.messages
    }

    @Test("sends stuck bookings to pricing again, across gaps in their numbers, unless there is a backlog")
    func stuck() async throws {
        try await Intake.with { intake in
            let numbers = [100_000, 200_000, 750_001]
            for number in numbers {
                _ = try await intake.selectInt("SELECT setval('bookings_number_seq', \(number), false)")
                try await intake.handle(SampleRequest().message)
            }
            let sweeper = Sweeper(outbox: intake.outbox, timeout: .seconds(3_600))
            #expect(try await sweep(sweeper).isEmpty)
            try await intake.execute("UPDATE bookings SET accepted_at = accepted_at - interval '2 hours'")
            for backlogs in [
                [QueueName.pricingAccepted: 1], [QueueName.intakePriced: 1], [QueueName.pricingAccepted: Int?.none],
            ] {
                #expect(try await sweep(sweeper, backlogs: backlogs).isEmpty)
            }
            let sent = try await sweep(sweeper).bodies(RoutingKey.bookingAccepted, as: BookingAccepted.self)
            #expect(sent.map(\.bookingNumber) == numbers)
            // The next attempt is due after twice the timeout.
            #expect(try await sweep(sweeper).isEmpty)
        }
    }

    @Test("publishes a stored confirmation that the broker may not have, once and with the same bytes")
    func unpublished() async throws {
        try await Intake.with { intake in
            try await intake.book()
            let lost = try await intake.price(intake.handle(SampleRequest().message), isPublished: false)
            try await intake.execute("UPDATE announcements SET since = since - interval '2 hours'")
            let sweeper = Sweeper(outbox: intake.outbox, timeout: .seconds(3_600))
            let sent = try await sweep(sweeper).filter { $0.routingKey == RoutingKey.bookingConfirmed }
            #expect(sent.map(\.message.body) == [lost[0].messages[0].message.body])
            #expect(try await sweep(sweeper).isEmpty)
        }
    }

    @Test("publishes a change for listeners, also when it is repeated")
    func changes() async throws {
        try await Intake.with { intake in
            let id = try await intake.book().requestID
            let change = SampleMessage("booking.change", #"{"request_id": "\#(id)", "passenger_name": "Ana"}"#)
            let first = try await intake.handle(change, isPublished: false).messages
            try await intake.execute("UPDATE booking_changes SET changed_at = changed_at - interval '2 hours'")
            let sweeper = Sweeper(outbox: intake.outbox, timeout: .seconds(3_600))
            let keys = ["booking.changed", "tests.changed"]
            for messages in [first, try await sweep(sweeper)] { #expect(messages.map(\.routingKey) == keys) }
            #expect(try await sweep(sweeper).isEmpty)
        }
    }

    @Test("deletes reply addresses after a day, and deduplication keys after 30 days")
    func retention() async throws {
        try await Intake.with { intake in
            // More rows than a single statement deletes.
            let rows =
                "FROM generate_series(1, 10002) n, LATERAL (SELECT CASE WHEN n < 10002 THEN 1.1 ELSE 0.9 END) AS t(age)"
            try await intake.execute("INSERT INTO askers SELECT n, 'q', '', now() - age * interval '1 day' \(rows)")
            try await intake.execute(
                "INSERT INTO group_askers SELECT n::text, 'q', '', now() - age * interval '1 day' \(rows)")
            try await intake.execute(
                "INSERT INTO commands SELECT md5(n::text)::uuid, now() - age * interval '30 days' \(rows)")
            try await intake.handlers.deleteExpiredRows()
            for table in ["askers", "group_askers", "commands"] {
                #expect(try await intake.selectInt("SELECT count(*) FROM \(table)") == 1, "\(table)")
            }
        }
    }

    @Test("reads the bookings for a checkpoint only after a change")
    func cachedChecksums() async throws {
        try await Intake.with { intake in
            let request = SampleRequest()
            try await intake.book(request)
            let cache = ChecksumCache(database: intake.database)
            #expect(try await cache.checksums(ofChunks: [0]).map(\.cancelled) == [0])
            try await intake.handle(request.cancellation)
            #expect(try await cache.checksums(ofChunks: [0]).map(\.cancelled) == [1])

            // Without this column the checksums cannot be computed. PostgreSQL's late count of rows can still
            // invalidate the cache, in which case the checksums are computed again.
            try await eventually("the checksums come from the cache") {
                _ = try await cache.checksums(ofChunks: [0])
                try await intake.execute("ALTER TABLE bookings RENAME passenger_age TO hidden")
                let cached = try? await cache.checksums(ofChunks: [0])
                try await intake.execute("ALTER TABLE bookings RENAME hidden TO passenger_age")
                return cached?.map(\.cancelled) == [1]
            }
        }
    }

    @Test("publishes one checkpoint of the decided bookings per interval, and none while stats is behind")
    func checkpoints() async throws {
        try await Intake.with { intake in
            try await intake.book()
            try await intake.book(SampleRequest(flight: "none"))
            let publisher = CheckpointPublisher(
                database: intake.database, interval: .seconds(3_600))
            let behind = RecordingBroker(backlogs: [QueueName.statsCheckpoints: 1])
            let idle = RecordingBroker()
            let makeDue: PostgresStatement = "UPDATE checkpoints SET made_at = now() - interval '2 hours'"
            for broker in [behind, idle] {
                try await intake.database.run(makeDue)
                try await publisher.runOnce(broker)
            }
            try await intake.database.run(makeDue)
            try await intake.execute("UPDATE bookings SET accepted_at = '2020-01-01', settled_at = '2020-01-01'")
            for _ in 1...2 { try await publisher.runOnce(idle) }
            #expect(behind.messages.isEmpty)
            let checkpoints = try idle.messages.bodies(RoutingKey.figuresSettled, as: FiguresCheckpoint.self)
            #expect(checkpoints.map(\.checkpoint) == [1, 2], "a skipped checkpoint takes no number")
            #expect(checkpoints.map(\.lastBooking) == [2, 2])
            #expect(checkpoints.map(\.chunks.count) == [0, 1], "a chunk that has just changed is not read")
            #expect(checkpoints.flatMap(\.chunks).map { [$0.confirmed, $0.rejected, $0.cancelled] } == [[1, 1, 0]])
        }
    }

    @Test("names the outcomes that a report must include, without those whose events may be in flight")
    func dueOutcomes() async throws {
        try await Intake.with { intake in
            let reader = RecentOutcomesReader(database: intake.database)
            #expect(try await reader.dueInReports() == RecentOutcomes(first: 0, last: 0, decided: 0, cancelled: []))
            try await intake.book()
            try await intake.book(SampleRequest(flight: "none"))
            try await intake.book()
            try await intake.execute("UPDATE bookings SET accepted_at = '2020-01-01', settled_at = '2020-01-01'")
            try await intake.execute("UPDATE bookings SET settled_at = now() + interval '1 hour' WHERE number = 3")
            #expect(try await reader.dueInReports() == RecentOutcomes(first: 1, last: 2, decided: 2, cancelled: []))
        }
    }

    @Test("replays bookings for a rebuild without names, and publishes no outcome again")
    func rebuild() async throws {
        try await Intake.with { intake in
            let outcome = try await intake.book()
            intake.handlers.rebuilds.begin(RecordingBroker())
            let request = JSON.encode(RebuildRequest(generation: 7, first: 0, last: 0))
            let messages = try await intake.handle(SampleMessage(RoutingKey.figuresReplay, request)).messages
            #expect(messages.map(\.routingKey) == [RoutingKey.bookingReplayed])
            let replayed = try messages.bodies(RoutingKey.bookingReplayed, as: RebuildBookings.self).flatMap(\.outcomes)
            #expect(replayed.map(\.totalPrice) == [outcome.totalPrice] && replayed.map(\.passengerName) == [nil])
        }
    }
}
