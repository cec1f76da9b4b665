import CarameloAMQP
import CarameloClient
import CarameloContract
import CarameloLocking

/// The outcomes of one run, as they are published.
final class Outcomes: Sendable {
    private struct State {
        var bodies: [String: [UInt8]] = [:]
        var outcomes: [String: BookingOutcome] = [:]
        var differences: [String] = []
    }
    private let state = Locked(State())
    private let requests: [String: Fate]

    init(of requests: [String: Fate]) { self.requests = requests }

    var count: Int { state.withLock { $0.outcomes.count } }
    var missing: [String] { state.withLock { state in requests.keys.filter { state.outcomes[$0] == nil }.sorted() } }
    var differences: [String] { state.withLock { $0.differences } }
    /// How many customers have their first booking.
    var firstBookings: Int { state.withLock { $0.outcomes.values.count { $0.firstBooking == true } } }

    /// Notes an outcome, published or looked up.
    func take(_ body: [UInt8]) {
        guard let outcome = try? JSON.decode(BookingOutcome.self, from: body),
            let fate = requests[outcome.requestID]
        else { return }
        state.withLock { state in
            let id = outcome.requestID
            // Announced at least once, but each time the same.
            if let before = state.bodies[id] {
                if before != body { state.differences.append("\(id) has two outcomes") }
                return
            }
            state.bodies[id] = body
            state.outcomes[id] = outcome
            if let difference = fate.difference(from: outcome) { state.differences.append("\(id) \(difference)") }
        }
    }

    /// Looks up requests whose announcement may have been missed.
    func lookUpMissing(_ client: BookingClient) async {
        for id in missing.prefix(50) {
            let query = JSON.encode(BookingQuery(requestID: id))
            if let answer = try? await client.ask(RoutingKey.queryBooking, query, timeout: .seconds(5)) { take(answer) }
        }
    }
}
