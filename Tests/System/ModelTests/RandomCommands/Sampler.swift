import CarameloChecking
import CarameloClient
import CarameloContract
import CarameloModel
import CarameloSupport
import Foundation
import Synchronization

/// Queries reports, flights and customers while the system is under load, and checks that each reply is consistent.
final class Sampler: Sendable {
    struct Findings: Sendable {
        var samples = 0
        var problems: [String] = []
    }

    private let system: TestSystem
    private let translator: Translator
    private let isStopped = Mutex(false)
    private let findings = Mutex(Findings())
    /// The flights and customers to query.
    private let subjects = Mutex<(flights: [String], addresses: [String])>(([], []))

    init(_ system: TestSystem, _ translator: Translator) {
        self.system = system
        self.translator = translator
    }

    func look(atFlights flights: [String], addresses: [String]) { subjects.withLock { $0 = (flights, addresses) } }

    /// Sends queries until ``stop()`` is called.
    func run() async -> Findings {
        var last = ReportStatistics(counts: [:])
        while !isStopped.withLock({ $0 }) {
            do {
                let statistics = translator.statistics(try await system.report())
                record(statistics.contradictions(Rules()) + last.contradictions(later: statistics), "report")
                last = statistics
                let destination = Generator.fixed.randomElement() ?? ""
                let part = translator.statistics(try await system.report(ReportQuery(destination: destination)))
                record(part.contradictions(Rules(), fare: Oracle.firstDestinations[destination]), destination)
                let (flights, addresses) = subjects.withLock { $0 }
                if let id = flights.randomElement(),
                    case .answered(let flight) = try await ask("query.flight", FlightQuery(flightID: id), Flight.self),
                    !(0...flight.seats).contains(flight.seatsTaken)
                {
                    record(["\(flight.seatsTaken) of \(flight.seats) seats taken"], id)
                }
                if let email = addresses.randomElement(),
                    case .answered(let customer) = try await ask(
                        "query.customer", CustomerQuery(email: email), CustomerAnswer.self),
                    customer.bookings < 0 || customer.loyaltyPoints < 0
                {
                    record(["\(customer)"], email)
                }
            } catch {
                record(["no answer: \(error)"], "sample")
            }
            findings.withLock { $0.samples += 1 }
            try? await Task.sleep(for: .milliseconds(100))
        }
        return findings.withLock { $0 }
    }

    func stop() { isStopped.withLock { $0 = true } }

    private func ask<Response: Decodable & Sendable>(
        _ key: String, _ query: some Encodable, _ type: Response.Type
    ) async throws -> Answer<Response> {
        try await system.client.ask(key, query, as: type, timeout: .hang)
    }

    private func record(_ problems: [String], _ subject: String) {
        findings.withLock { $0.problems += problems.map { "\(subject): \($0)" } }
    }
}
