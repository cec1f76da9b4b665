import CarameloAMQP
import CarameloClient
import CarameloContract
import CarameloSupport
import Foundation
import Testing

/// Tests bookings imported from a previous system (`booking.record`), and the forecasts based on them.
@Suite("Backfill", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct BackfillTests {
    private func record(_ id: String, on day: Day, age: Int = 40, email: String = "old@example.com") -> BookingRecord {
        BookingRecord(
            request: BookingRequest(
                requestID: id, passengerName: "Ana", passengerAge: age, email: email, destination: "Barranquilla"),
            confirmedAt: Timestamp("\(day)T17:00:00Z") ?? .now,
            price: Price.of(baseFare: 10_000_000, tax: 500_000, petTax: 0, hasPet: false, hasPromotion: true))
    }

    private func publish(_ records: [BookingRecord], _ system: TestSystem) async throws {
        let messages = records.map {
            ClientMessage("booking.record", JSON.encode($0), messageID: $0.request.requestID)
        }
        try await system.client.publish(messages, timeout: .hang)
    }

    @Test("a record counts once, on its day, without points or mails, and can be cancelled")
    func recordCountsOnce() async throws {
        try await TestSystem.with { system in
            var raw = try RawChannel(system.amqpURL)
            try raw.listen("outcomes", to: "booking_notifications")
            let today = try await Day.today()
            let day = today.advanced(by: -400)
            let child = record("old-1", on: day, age: 5)
            for _ in 0..<2 { #expect(try await system.ask(child) == .done) }
            #expect(try await system.ask(record("old-1", on: day.advanced(by: 1), age: 5)).code == .requestIDReused)
            try await eventually("it is counted") { try await system.report().candies.count == 3 }
            var report = try await system.report(ReportQuery(from: day, to: day))
            #expect((report.bookingsConfirmed, report.totalCollected, report.loyaltyPoints) == (1, 9_500_000, 0))
            let sale = Report.Sales(count: 1, amount: 9_500_000, tax: 500_000, petTax: 0)
            #expect(report.sold == sale)
            #expect(try await system.report().customers == 1)
            // The record has registered the customer, so this booking does not earn the 500 points of a first booking.
            var booking = SampleRequest()
            booking.email = "OLD@example.com"
            #expect(try await system.book(booking).firstBooking == false)
            #expect(try await system.cancel("old-1") == .done)
            try await eventually("the cancellation is counted") { try await system.report().bookingsCancelled == 1 }
            report = try await system.report(ReportQuery(from: day, to: day))
            #expect((report.bookingsConfirmed, report.loyaltyPoints, report.candies.count) == (0, 0, 0))
            #expect(report.sold == sale && report.refunded == .init(count: 0, amount: 0, tax: 0, petTax: 0))
            let refunds = try await system.report(ReportQuery(from: today, to: today)).refunded
            #expect(refunds == sale)
            // No event was published for the record or its cancellation.
            let last = SampleRequest()
            _ = try await system.book(last)
            let published = try raw.take(2).map {
                try JSON.decode(BookingOutcome.self, from: $0.message.body).requestID
            }
            #expect(published == [booking.id, last.id])
            try await system.expectExactStatistics()
        }
    }

    @Test("a backfill is not mistaken for lost statistics, and feeds forecasts and advice")
    func forecast() async throws {
        try await TestSystem.with { system in
            let today = try await Day.today()
            let start = Timestamp.now.advanced(bySeconds: -1)
            let empty = try await system.ask(ForecastQuery(days: 7))
            #expect((empty.historyDays, empty.bookings.high, empty.destinations.count) == (0, 0, 0))
            // 120 days of growing sales, newest first. The first 300 records are sent twice, as after an interrupted
            // import.
            let records = (1...120).flatMap { (daysAgo: Int) -> [BookingRecord] in
                (0..<(120 - daysAgo) / 10 + 1).map {
                    record("h-\(daysAgo)-\($0)", on: today.advanced(by: -daysAgo), email: "c\(daysAgo)@example.com")
                }
            }
            try await publish(Array(records.prefix(300)), system)
            try await publish(records, system)
            try await eventually("they are counted") {
                try await system.report().bookingsConfirmed == records.count
            }
            try await system.expectExactStatistics()
            let forecast = try await system.ask(ForecastQuery(days: 28))
            #expect((forecast.from, forecast.historyDays) == (today, 120))
            #expect(forecast.daily.count == 28 && forecast.daily[0].expected > 9)
            #expect((280...420).contains(Int(forecast.bookings.expected)))
            #expect(forecast.bookings.low < forecast.bookings.high)
            let price = forecast.collected.expected / forecast.bookings.expected
            #expect((9_450_000.0...9_550_000.0).contains(price))
            #expect(forecast.destinations.map(\.destination) == ["Barranquilla"])
            #expect(forecast.destinations[0].before == records.count { daysAgo($0) <= 28 })
            let advice = try await system.ask(AdviceQuery())
            #expect(advice.fares.map(\.advice) == [.raise])
            try await followAdvice(system)
            // Checkpoints use the time at which a record arrived, not the time of the original sale.
            let settled = try await system.ask(
                "query.settled", #"{"chunk": 0}"#, as: SettledAnswer.self
            ).settled
            #expect(settled.confirmed == records.count)
            #expect(settled.changedAt ?? .earliest >= start)
            #expect(settled.confirmedFrom ?? .earliest >= start)
        }
    }

    /// Makes the rule that `bookings advice` prints for Barranquilla the tariff, and expects a higher fare.
    private func followAdvice(_ system: TestSystem) async throws {
        try await system.command("destination set Barranquilla --base-fare 1000 --tax 0 --pet-tax 0 --yes")
        let lines = try await system.command("advice").split(separator: "\n")
        let file = "\(TestEnvironment.folder)/\(system.name).csv"
        try Data(lines.suffix(2).joined(separator: "\n").utf8).write(to: URL(filePath: file))
        try await system.command("tariff set --yes", file)
        #expect(try await system.command("quote --destination Barranquilla").contains("$1,100.00"))
    }

    private func daysAgo(_ record: BookingRecord) -> Int {
        Int(record.request.requestID.split(separator: "-")[1]) ?? 0
    }
}

extension TestSystem {
    fileprivate func ask<Query: Answerable>(_ query: Query) async throws -> Query.Reply {
        try await ask(
            Query.routingKey, String(decoding: JSON.encode(query), as: UTF8.self), as: Query.Reply.self)
    }
}
