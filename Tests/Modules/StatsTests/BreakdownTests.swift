import CarameloContract
import CarameloRedis
import CarameloSupport
import Testing

@testable import CarameloStats

@Suite(
    "Rejections by reason and sales by publisher",
    .enabled(if: TestEnvironment.hasDatabases, "\(TestEnvironment.databaseHint)"))
struct BreakdownTests {
    /// In the middle of 21 September 2026 in Bogotá.
    private let time = Timestamp(milliseconds: 1_790_010_000_000)

    private func rejection(_ number: Int, _ reason: String?, by publisher: String = "shop") -> BookingOutcome {
        var outcome = BookingOutcome(
            status: .rejected, requestID: "order-\(number)", bookingNumber: number, occurredAt: time)
        outcome.reason = reason.map(BookingOutcome.Reason.init(rawValue:))
        outcome.publisher = publisher
        outcome.destination = reason == "unknown_destination" ? nil : "Cali"
        outcome.groupID = reason == "group" ? "family" : nil
        return outcome
    }

    private func sale(_ number: Int, by publisher: String?, daysAgo: Int = 0, to destination: String = "Cali")
        -> BookingOutcome
    {
        var outcome = BookingOutcome.sample(number, at: time.advanced(bySeconds: -daysAgo * 86_400))
        outcome.publisher = publisher
        outcome.destination = destination
        return outcome
    }

    private func line(_ publisher: String, _ bookings: Int) -> Report.PublisherLine {
        Report.PublisherLine(publisher: publisher, bookings: bookings, collected: bookings * 2_000_034)
    }

    @Test("count each reason once, from events and from a rebuild alike", arguments: [true, false])
    func reasons(isRebuild: Bool) async throws {
        let stats = try await StatsHarness()
        let reasons = BookingOutcome.Reason.rejections.map(\.rawValue)
        let outcomes = (reasons + ["flight_full"]).enumerated().map { rejection($0 + 1, $1) }
        let stored = try await stats.redis.command("HGET", "stats:control", "generation").int
        let part = RebuildBookings(generation: try #require(stored), part: 0, outcomes: outcomes)
        let replay = [SampleMessage(RoutingKey.bookingReplayed, JSON.encode(part))]
        let events = outcomes.map(SampleMessage.init)
        let expected = Dictionary(uniqueKeysWithValues: reasons.map { ($0, $0 == "flight_full" ? 2 : 1) })
        for batch in isRebuild ? [replay, events] : [events, replay] {
            try await stats.count(batch)
            #expect(try await stats.report().rejections == expected)
        }
    }

    @Test("show the reason as unknown for counts of an earlier release and for reasons of a later release")
    func unknownReasons() async throws {
        let stats = try await StatsHarness()
        #expect(try await stats.report().rejections == nil)
        let outcomes = [rejection(1, "expired"), rejection(2, nil), rejection(3, "no_visa")]
        try await stats.count(outcomes.map(SampleMessage.init))
        let base = try #require(try await stats.redis.command("HGET", "stats:control", "base").string)
        _ = try await stats.redis.command("HINCRBY", "stats:\(base):of:Cali", "rejected", "4")
        let report = try await stats.report()
        #expect(report.bookingsRejected == 7 && report.rejections == ["expired": 1, "unknown": 6])
    }

    @Test("follow the filters of the report, and show a publisher only its own sales")
    func filters() async throws {
        let stats = try await StatsHarness()
        let outcomes = [
            sale(1, by: "shop"), sale(2, by: "shop", daysAgo: 40), sale(3, by: "shop", to: "Leticia"),
            sale(4, by: "desk"), sale(5, by: "agency", daysAgo: 100), sale(6, by: nil),
            sale(7, by: "gone").cancelled(at: time), sale(8, by: "tests", to: "caramelo-test-1"),
            rejection(9, "expired"), rejection(10, "unknown_destination", by: "desk"),
        ]
        try await stats.count(outcomes.map(SampleMessage.init))
        let all = try await stats.report()
        #expect(all.bookingsConfirmed == 6 && all.publishers == [line("shop", 3), line("agency", 1), line("desk", 1)])
        #expect(try await stats.report(ReportQuery(destination: "Leticia")).publishers == [line("shop", 1)])
        #expect(try await stats.report(ReportQuery(destination: "Cali")).rejections == ["expired": 1])
        // A whole month with days around it.
        let dates = ReportQuery(destination: "Cali", from: Day("2026-07-20"), to: Day("2026-09-21"), by: .month)
        let byDates = try await stats.report(dates)
        #expect(byDates.publishers == [line("shop", 2), line("desk", 1)] && byDates.rejections == ["expired": 1])
        #expect(byDates.periods?.map { $0.publishers == nil && $0.rejections == nil } == [true, true, true])
        let own = try await stats.report(ReportQuery(publisher: "desk"))
        #expect(own.publishers == [line("desk", 1)] && own.rejections == ["unknown_destination": 1])
        let stranger = try await stats.report(ReportQuery(publisher: "stranger"))
        #expect(stranger.publishers == nil && stranger.rejections == nil)
    }

    @Test("never make a reply too large", arguments: [0, 400, 420, 440, 460, 480, 1_000])
    func size(destinations: Int) {
        var report = Report()
        report.periods = Array(repeating: Report(), count: ReportQuery.mostPeriods)
        report.destinations = (0..<destinations).map { Report.Line(destination: "Destination number \(1_000 + $0)") }
        let fits = JSON.encode(report).count <= Contract.maximumBodySize
        let lines = (0..<Scripts.maxPublishers).map { line(String(repeating: "p", count: 60) + "\($0)", 1_000_000) }
        report.publishers = lines
        report.limitPublishers()
        let kept = report.publishers ?? []
        #expect(lines.starts(with: kept) && kept.count <= Report.maxPublishersInReply)
        #expect((JSON.encode(report).count <= Contract.maximumBodySize) == fits)
        if destinations == 0 || !fits { #expect(kept.count == Report.maxPublishersInReply) }
    }
}
