import CarameloClient
import CarameloContract
import CarameloSupport
import Foundation
import Testing

extension TestSystem {
    /// Publishes booking requests whose ids begin with `name`, and waits for the publisher confirms.
    /// - Parameter isMixed: whether some of the bookings are rejected or cancelled.
    func load(_ name: String, _ count: Int, isMixed: Bool = true) async throws {
        var messages: [ClientMessage] = []
        for number in 0..<count {
            var request = SampleRequest()
            request.id = "\(name)-\(number)"
            request.age = number % 25
            request.hasPet = number.isMultiple(of: 3)
            request.hasPromotion = number.isMultiple(of: 5)
            request.email = "p\(number % 40)@example.com"
            request.destination = ["San Andrés", "Cartagena", isMixed ? "Nowhere" : "Cartagena"][number % 7 % 3]
            messages.append(ClientMessage("booking.request", request.body, messageID: request.id))
            guard isMixed, number.isMultiple(of: 6) else { continue }
            let body = Array(#"{"request_id": "\#(request.id)"}"#.utf8)
            messages.append(ClientMessage("booking.cancel", body, messageID: request.id + ".cancel"))
        }
        try await client.publish(messages, timeout: .hang)
    }

    /// Waits until exactly `count` bookings are no longer pending.
    func waitUntilSettled(_ count: Int) async throws {
        try await eventually("\(count) settled") { try await bookings("status <> 'pending'") == count }
        // Cancellations have their own queue, and take effect after their requests.
        try await eventually("the cancellations are executed") {
            var raw = try RawChannel(amqpURL)
            let waiting = try raw.counts(of: QueueName.intakeAftersales)?.messages
            raw.close()
            return try await storedCommands() == 0 && waiting == 0
        }
    }

    /// Computes the expected report from the bookings in PostgreSQL, following the contract's rules and the default
    /// candy settings.
    /// - Parameter condition: an SQL condition that selects the bookings.
    func expectedReport(_ condition: String = "true") async throws -> Report {
        func value(_ expression: String, _ status: String = "status = 'confirmed'") async throws -> Int {
            try await stored("SELECT coalesce(\(expression), 0) FROM bookings WHERE \(status) AND \(condition)")
        }
        var report = Report()
        report.bookingsConfirmed = try await value("count(*)")
        report.bookingsRejected = try await value("count(*)", "status = 'rejected'")
        report.bookingsCancelled = try await value("count(*)", "status = 'cancelled'")
        report.totalCollected = try await value("sum(total_price)::bigint")
        report.taxCollected = try await value("sum(tax + pet_tax)::bigint")
        report.discounts = try await value("sum(discount)::bigint")
        report.pets = try await value("count(*) FILTER (WHERE has_pet)")
        report.infants = try await value("count(*) FILTER (WHERE passenger_age < 12)")
        report.promotions = try await value("count(*) FILTER (WHERE has_promotion)")
        report.candies = .init(count: 3 * report.infants, cost: 150_000 * report.infants)
        // Backfilled bookings earn no loyalty points.
        let first = try await value("count(*)", "first_booking AND NOT is_record")
        let points = try await value("sum(total_price / 1000000)::bigint", "status = 'confirmed' AND NOT is_record")
        report.loyaltyPoints = points + 500 * first
        return report
    }

    /// Waits until the report matches PostgreSQL and no rebuild is running, then checks the reports of each
    /// destination, of today, and of today's week and month.
    func expectExactStatistics() async throws {
        var last = ("", "")
        do {
            try await eventually("figures exactly as stored") {
                let report = try await report()
                let expected = try await expectedReport()
                last = ("\(report)", "\(expected)")
                return report.rebuilding == nil && report.figures == expected.figures
            }
        } catch { throw TestFailure("\(error)\n\(last.0)\n\(last.1)") }
        #expect(try await report().customers == stored("SELECT count(*) FROM bookings WHERE first_booking"))
        for line in try await report().destinations {
            let query = ReportQuery(destination: line.destination)
            let expected = try await expectedReport("destination = '\(line.destination)'")
            #expect(try await report(query).figures == expected.figures)
        }
        let today = Day(of: .now, secondsFromGMT: -5 * 3600)
        for (unit, days) in [(ReportUnit.day, 0), (.week, 9), (.month, 70)] {
            try await expectExactPeriods(today.advanced(by: -days)...today.advanced(by: days), by: unit)
        }
    }

    private func expectExactPeriods(_ days: ClosedRange<Day>, by unit: ReportUnit) async throws {
        for destination in [nil, "Cartagena"] {
            let query = ReportQuery(destination: destination, from: days.lowerBound, to: days.upperBound, by: unit)
            let whole = try await report(query)
            let periods = try #require(whole.periods)
            #expect(periods.map(\.from) == unit.periods(of: days).map(\.lowerBound))
            for period in periods + [whole] {
                let first = period.from ?? days.lowerBound
                let last = period.to ?? days.upperBound
                func during(_ time: String) -> String {
                    "(\(time) AT TIME ZONE 'America/Bogota')::date BETWEEN '\(first)' AND '\(last)'"
                        + (destination.map { " AND destination = '\($0)'" } ?? "")
                }
                #expect(try await period.figures == expectedReport(during("settled_at")).figures)
                func sales(_ condition: String) async throws -> Report.Sales {
                    func sum(_ value: String) async throws -> Int {
                        try await stored("SELECT coalesce(sum(\(value)), 0)::bigint FROM bookings WHERE \(condition)")
                    }
                    return try await .init(
                        count: sum("1"), amount: sum("total_price"), tax: sum("tax"), petTax: sum("pet_tax"))
                }
                #expect(try await period.sold == sales("status <> 'rejected' AND " + during("settled_at")))
                #expect(try await period.refunded == sales(during("cancelled_at")))
            }
        }
    }

    /// Freezes candy-accounting while `body` runs, so that no rebuild can finish.
    func holdingRebuilds(_ body: () async throws -> Void) async throws {
        let frozen = replicas(of: "candy-accounting")
        for process in frozen { process.signal(SIGSTOP) }
        defer { for process in frozen { process.signal(SIGCONT) } }
        try await body()
    }

    /// Runs a subcommand of `stats`.
    func stats(_ arguments: String...) async throws -> (status: Int32, output: String, errors: String) {
        try await run(TestEnvironment.binaries + "/stats", arguments, environment: environment)
    }

    /// Runs a command in the system's Redis database.
    @discardableResult
    func redis(_ command: String...) async throws -> String {
        let result = try await run("/usr/bin/redis-cli", ["-u", environment["REDIS_URL"] ?? ""] + command)
        return result.output.trimmingCharacters(in: .whitespacesAndNewlines)
    }
}

extension Report {
    /// The statistics that filtered reports also contain, in a fixed order.
    var figures: [Int] {
        [
            bookingsConfirmed, bookingsRejected, bookingsCancelled, totalCollected, taxCollected, discounts, pets,
            infants, promotions, candies.count, candies.cost, loyaltyPoints,
        ]
    }
}

extension Day {
    /// Returns the current day in Colombia. In the last five minutes of a day, waits for the next day, so that a test
    /// does not run across midnight.
    static func today() async throws -> Day {
        func day(in seconds: Int) -> Day {
            Day(of: Timestamp.now.advanced(bySeconds: seconds), secondsFromGMT: -5 * 3600)
        }
        let later = day(in: 300)
        try await eventually("midnight", within: 300 + hangSeconds) { day(in: 0) == later }
        return later
    }
}
