import CarameloAMQP
import CarameloContract
import CarameloSupport
import Testing

@Suite("Cancellations", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct BookingCancellationTests {
    @Test("reverse exactly what the booking added, once, even if the candy settings have changed")
    func reversesBooking() async throws {
        try await TestSystem.with(TestSystem.services + TestSystem.services) { system in
            var child = SampleRequest()
            child.age = 5
            child.hasPet = true
            child.hasPromotion = true
            var other = SampleRequest()
            other.email = "ana@example.com"
            #expect(try await system.book(child).status == .confirmed)
            #expect(try await system.book(other).status == .confirmed)
            try await eventually("the candies are counted") { try await system.report().candies.count == 3 }
            try system.crash("candy-accounting", environment: ["CANDIES_PER_CHILD": "7", "CANDY_COST": "1"])
            #expect(try await system.cancel(child.id) == .done)
            #expect(try await system.cancel(child.id) == .done)
            try await eventually("the cancellation is counted") { try await system.report().bookingsCancelled == 1 }
            let report = try await system.report()
            #expect((report.bookingsConfirmed, report.bookingsCancelled) == (1, 1))
            #expect(report.totalCollected == other.price)
            #expect((report.candies.count, report.candies.cost) == (0, 0))
            #expect((report.pets, report.promotions, report.infants, report.discounts) == (0, 0, 0, 0))
            // The customer stays registered, and keeps the 500 points for a first booking.
            #expect(report.loyaltyPoints == 1_000 + other.price / 1_000_000)
            #expect(report.customers == 2)
            let customer = try await system.ask(
                "query.customer", #"{"email": "JUAN@EXAMPLE.COM"}"#, as: CustomerAnswer.self)
            #expect((customer.loyaltyPoints, customer.bookings) == (500, 0))
        }
    }
}
