import CarameloAMQP
import CarameloContract
import CarameloRuntime
import CarameloSupport
import Testing

@testable import CarameloBookingIntake

@Suite("Promised prices", .enabled(if: TestEnvironment.hasDatabases, "\(TestEnvironment.databaseHint)"))
struct PromisedPriceTests {
    @Test("a firm or held price is confirmed as promised, whatever pricing calculates", arguments: [1, 3])
    func otherTotal(batchSize: Int) async throws {
        try await Intake.with { intake in
            try await intake.offer("F")
            try await intake.hold("cart", ["F": 1])
            let fields = [#""expected_total": \#(usualPrice)"#, #""hold_id": "cart""#, #""phone": "1""#]
            let accepted = try await intake.handle(fields.map { SampleRequest(flight: "F", $0).message })
                .flatMap(\.messages).bodies("booking.accepted", as: BookingAccepted.self)
            let other = Price(baseFare: usualPrice - usualTax, discount: 9_000_000, tax: usualTax, petTax: 0)
            let prices = accepted.map { SampleMessage(BookingPriced($0, price: other)) }
            var outcomes: [BookingOutcome] = []
            for batch in batchSize == 1 ? prices.map({ [$0] }) : [prices] {
                outcomes += try await intake.handle(batch).map { try $0.answer(as: BookingOutcome.self) }
            }
            #expect(outcomes.map(\.totalPrice) == [usualPrice, usualPrice, other.total])
            #expect(outcomes.map(\.discount) == [0, 0, other.discount])
            #expect(outcomes.compactMap(\.loyaltyPoints).map { $0 % 500 } == [34, 34, 25])
            #expect(try await intake.selectInt("SELECT count(*) FROM announcements") == 0)
        }
    }
}
