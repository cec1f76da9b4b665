import CarameloAMQP
import CarameloClient
import CarameloContract
import CarameloSupport
import Foundation
import Testing

@Suite("A booking's path through the services", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct BookingPathTests {
    @Test("a booking is confirmed with its price, counted once, and gets its candies")
    func confirmed() async throws {
        try await TestSystem.with(hasBrokerUsers: true) { system in
            var child = SampleRequest()
            child.age = 11
            child.hasPet = true
            var twelveYearOld = SampleRequest()
            twelveYearOld.age = 12
            twelveYearOld.hasPromotion = true
            twelveYearOld.email = "JUAN@example.com"
            twelveYearOld.destination = "Cartagena"
            let first = try await system.book(child)
            let second = try await system.book(twelveYearOld)
            #expect(first.status == .confirmed)
            #expect(first.totalPrice == child.price)
            #expect(first.loyaltyPoints == 500 + child.price / 1_000_000)
            #expect(first.firstBooking == true)
            #expect(second.totalPrice == twelveYearOld.price)
            #expect(second.firstBooking == false)
            #expect(second.bookingNumber > first.bookingNumber)
            try await eventually("the report") {
                let report = try await system.report()
                return report.bookingsConfirmed == 2 && report.candies.count == 3
            }
            let report = try await system.report()
            #expect(report.totalCollected == child.price + twelveYearOld.price)
            #expect(report.taxCollected == 2_560_000 + 5_000_000 + 1_250_000)
            #expect(report.discounts == 2_500_000)
            #expect((report.pets, report.infants, report.promotions) == (1, 1, 1))
            #expect(report.candies.cost == 150_000)
            #expect(report.customers == 1)
            #expect(report.preferredDestination == "Cartagena")
            #expect(report.destinations.map(\.destination) == ["Cartagena", "San Andrés"])
        }
    }

    @Test("the outcome has the request's correlation id and trace context")
    func properties() async throws {
        try await TestSystem.with(hasBrokerUsers: true) { system in
            var raw = try RawChannel(system.amqpURL)
            try raw.listen("outcomes", to: "booking_notifications")
            let trace = "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01"
            try raw.publish(
                SampleRequest().body, key: "booking.request", correlationID: "c-1",
                headers: ["traceparent": .text(trace)])
            let message = try #require(try raw.take(1).first?.message)
            #expect(message.correlationID == "c-1")
            #expect(message.headers["traceparent"] == .text(trace))
            #expect(message.type == "booking.confirmed")
            #expect(message.appID == "booking-intake")
            #expect(message.contentType == "application/json")
            #expect(message.isPersistent)
            #expect(message.timestamp != nil)
        }
    }

    @Test("quotes and bookings use the latest fare")
    func destinations() async throws {
        try await TestSystem.with(hasBrokerUsers: true) { system in
            let fare = #"{"destination": "Leticia", "base_fare": 100, "tax": 5, "pet_tax": 7}"#
            #expect(try await system.ask("destination.set", fare) == .done)
            let query = #"{"destination": "Leticia", "has_pet": true, "has_promotion": true}"#
            let quote = try await system.ask("query.quote", query, as: Quote.self)
            #expect((quote.baseFare, quote.discount, quote.tax, quote.petTax, quote.totalPrice) == (100, 10, 5, 7, 102))
            var request = SampleRequest()
            request.destination = "Leticia"
            #expect(try await system.book(request).totalPrice == 105)
        }
    }
}
