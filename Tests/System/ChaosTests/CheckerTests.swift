import CarameloChecking
import CarameloContract
import CarameloModel
import Testing

@testable import CarameloVerifier
@testable import caramelo_faults

@Suite("Chaos: checker")
struct CheckerTests {
    /// An error in a run, with the expected kind and subject of the finding.
    struct Flaw: CustomTestStringConvertible {
        let testDescription: String
        let kind: String
        let subject: String
        let apply: @Sendable (inout SampleRun) -> Void

        init(_ name: String, _ kind: String, _ subject: String, _ apply: @escaping @Sendable (inout SampleRun) -> Void)
        {
            (testDescription, self.kind, self.subject, self.apply) = (name, kind, subject, apply)
        }
    }

    @Test("finds every error in an otherwise correct run", arguments: flaws)
    func finds(_ flaw: Flaw) {
        var run = SampleRun()
        flaw.apply(&run)
        let findings = run.checked.findings
        #expect(
            findings.contains { $0.kind == flaw.kind && $0.subject.hasPrefix(flaw.subject) },
            "\(findings.map { "\($0.kind) \($0.subject): \($0.problem)" })")
    }

    @Test("counts findings by kind")
    func counts() {
        var run = SampleRun()
        run.observed.bookings["a"] = nil
        run.observed.deadLetters.append(.init(Array("{}".utf8)))
        let counts = run.checked.counts
        #expect(counts.lost > 0 && counts.bystanders == 1)
        #expect(counts.deadLetters == 2 && counts.deadLettersExpected == 1)
    }

    @Test("accepts a correct run and counts its commands")
    func passes() {
        let checker = SampleRun().checked
        #expect(checker.findings.isEmpty, "\(checker.findings)")
        let counts = checker.counts
        #expect(counts.commands["booking.request"] == 5 && counts.commands["twin"] == 1)
        #expect(counts.confirmed == 10 && counts.unknown == 1 && counts.recovered == 0)
        #expect(counts.outcomes == ["confirmed": 2, "cancelled": 1, "flight_full": 1, "invalid_request": 1])
        #expect(counts.deadLetters == 1 && counts.deadLettersExpected == 1 && counts.announcedAgain == 0)
    }

    @Test("accepts events that are published again with the same bytes")
    func again() {
        var run = SampleRun()
        run.published += run.published.prefix(3)
        #expect(run.checked.findings.isEmpty)
        #expect(run.checked.counts.announcedAgain == 3)
    }

    @Test("accepts an unconfirmed command without effect, or with all its effects")
    func recovered() {
        var run = SampleRun()
        run.reject("u", 6, age: 50, email: "eva@example.com", .expired)
        #expect(run.checked.findings.contains { $0.subject == "u" })
        run = SampleRun()
        run.confirm("u", 6, age: 50, email: "eva@example.com", total: 21_000_005, points: 21)
        run.changeReports { statistics in
            statistics["bookings_confirmed"] += 1
            statistics["total_collected"] += 21_000_005
            statistics["tax_collected"] += 1_000_000
            statistics["loyalty_points"] += 21
            statistics.lines = [ReportStatistics.Line("Isla", bookings: 3, collected: 61_500_014, tax: 3_500_000)]
        }
        #expect(!run.checked.findings.isEmpty)
        run.observed.customers["eva@example.com"] = .init(points: 521, bookings: 1)
        #expect(run.checked.findings.isEmpty, "\(run.checked.findings)")
        #expect(run.checked.counts.recovered == 1)
    }

    @Test("accepts a cancellation as a dead letter only if it may have been published before its request")
    func overtaking() {
        let cancellation = SampleRun.entry(.cancel, .cancel("c"))
        var run = SampleRun()
        run.history.load.append(cancellation)
        #expect(run.checked.findings.map(\.kind) == ["lost"])
        run.observed.deadLetters.append(.init(cancellation.planned.command.body))
        #expect(run.checked.findings.isEmpty, "\(run.checked.findings)")
        run.history.load[run.history.load.count - 1].planned.after = "c"
        #expect(Set(run.checked.findings.map(\.kind)) == ["lost", "bystander"])
    }

    @Test("finds and counts a chain out of order")
    func chain() {
        let links = [1, 2].map { seats in
            let change = FlightChange("K", to: "Isla", departs: "2099-05-01T10:00:00Z", seats: seats)
            return Chain.Link(.schedule(change), messageID: "\(seats)", wantsReply: true)
        }
        var sent = SentChain(Chain("K", links))
        sent.replies = [0: .done, 1: .done]
        var run = SampleRun()
        run.history.chains = [sent]
        run.observed.flights["K"] = .init(.init(destination: "Isla", departs: 4_081_312_800_000, seats: 1), taken: 0)
        #expect(run.checked.findings.map(\.kind) == ["misordered"])
        #expect(run.checked.counts.chains == 1 && run.checked.counts.misordered == 1)
        run.observed.flights["K"]?.scheduled.seats = 3
        #expect(run.checked.findings.map(\.kind) == ["lost"])
    }

    @Test("expects a cancellation without a request as a dead letter, unless it has a reply_to")
    func nothingToCancel() {
        var run = SampleRun()
        run.history.load.append(SampleRun.entry(.cancel, .cancel("none")))
        #expect(run.checked.findings.map(\.kind) == ["lost"])
        run.observed.deadLetters.append(.init(Command.cancel("none").body))
        #expect(run.checked.findings.isEmpty)
        run.history.load[run.history.load.count - 1].planned.wantsReply = true
        #expect(run.checked.findings.map(\.kind) == ["bystander"])
    }

    @Test("accepts missing events of candies whose queue was deleted, but not missing counts")
    func deletedCandies() {
        var run = SampleRun()
        run.removeEvent("candy.accounted", of: "a")
        #expect(run.checked.findings.map(\.kind) == ["lost"])
        #expect(run.checked(afterDeletionOf: ["stats.settled"]).findings.map(\.kind) == ["lost"])
        #expect(run.checked(afterDeletionOf: ["candy-accounting.confirmed"]).findings.isEmpty)
        run.changeReports { $0["candies"] = 0 }
        #expect(!run.checked(afterDeletionOf: ["candy-accounting.confirmed"]).findings.isEmpty)
    }

    @Test("checks 5,000 requests")
    func long() {
        var run = SampleRun()
        for number in 6..<5_006 {
            let id = "n\(number)"
            run.send(id, age: 30, email: "p\(number)@example.com")
            run.confirm(
                id, number, age: 30, email: "p\(number)@example.com", total: 21_000_005, points: 521, isFirst: true)
            run.observed.customers["p\(number)@example.com"] = .init(points: 521, bookings: 1)
        }
        let checker = run.checked
        // The reports in the sample count only the first five requests.
        #expect(checker.findings.allSatisfy { $0.subject.hasPrefix("report") && $0.kind != "duplicated" })
        #expect(checker.counts.outcomes["confirmed"] == 5_002)
    }
}
