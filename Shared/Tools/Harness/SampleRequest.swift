import CarameloClient
import CarameloContract
import Foundation

/// A valid booking request, as an upstream system writes it.
package struct SampleRequest: Sendable {
    package var id = UUID().uuidString.lowercased()
    package var name = "Juan Pérez"
    package var age = 30
    package var email = "juan@example.com"
    package var destination = "San Andrés"
    package var hasPet = false
    package var hasPromotion = false
    /// Additional JSON members for the body, starting with a comma.
    package var more = ""

    package init() {}

    package var body: [UInt8] {
        Array(
            """
            {"request_id": "\(id)", "passenger_name": "\(name)", "passenger_age": \(age), "email": "\(email)", \
            "destination": "\(destination)", "has_pet": \(hasPet), "has_promotion": \(hasPromotion)\(more)}
            """.utf8)
    }

    /// The price by the contract's rules, computed without the services' code.
    package var price: Int {
        let fares = ["San Andrés": (32_000_000, 2_560_000, 5_000_000), "Cartagena": (25_000_000, 1_250_000, 4_000_000)]
        guard let (fare, tax, petTax) = fares[destination] else { return 0 }
        return fare - (hasPromotion ? (fare + 5) / 10 : 0) + tax + (hasPet ? petTax : 0)
    }
}

extension TestSystem {
    /// Sends a booking request and waits for its outcome.
    package func book(_ request: SampleRequest = SampleRequest()) async throws -> BookingOutcome {
        let body = try await client.request(request.body, requestID: request.id, timeout: .hang)
        return try JSON.decode(BookingOutcome.self, from: body)
    }

    /// Sends a command or query and waits for its reply.
    package func ask<Answer: Decodable>(
        _ key: String, _ body: String, as type: Answer.Type = CommandReply.self
    ) async throws -> Answer {
        try JSON.decode(type, from: try await client.ask(key, Array(body.utf8), timeout: .hang))
    }

    /// Sends a cancellation and waits for its reply.
    package func cancel(_ requestID: String) async throws -> CommandReply {
        try await ask("booking.cancel", #"{"request_id": "\#(requestID)"}"#)
    }

    /// Counts the stored bookings that meet a condition in SQL.
    package func bookings(_ condition: String = "true") async throws -> Int {
        try await stored("SELECT count(*) FROM bookings WHERE \(condition)")
    }
}
