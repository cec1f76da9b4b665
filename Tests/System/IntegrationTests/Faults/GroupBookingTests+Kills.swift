import CarameloAMQP
import CarameloClient
import CarameloContract
import CarameloSupport
import Foundation
import Testing

extension GroupBookingTests {
    @Test("groups stay all-or-nothing when booking-intake is killed repeatedly")
    func kills() async throws {
        try await TestSystem.with(["booking-intake", "booking-intake", "pricing", "stats"]) { system in
            try await schedule("F1", seats: 100, system)
            var raw = try RawChannel(system.amqpURL)
            for number in 0..<60 {
                try raw.publish(Array(group("g\(number)", family(3, flight: "F1")).utf8), key: "booking.group")
                if number % 12 == 5 { try system.crash("booking-intake") }
            }
            try await eventually("every group is decided") {
                try await system.bookings("status <> 'pending'") == 180
            }
            #expect(try await system.bookings("status = 'confirmed'") == 99)
            #expect(try await seatsTaken("F1", system) == 99)
            let broken = try await system.stored(
                "SELECT count(*) FROM (SELECT 1 FROM bookings GROUP BY group_id HAVING count(DISTINCT status) > 1) AS g"
            )
            #expect(broken == 0)
            try await eventually("all are counted") { try await system.report().bookingsConfirmed == 99 }
        }
    }
}
