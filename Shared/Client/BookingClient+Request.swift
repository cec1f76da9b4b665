import CarameloContract
import FoundationEssentials

extension BookingClient {
    /// Publishes a `booking.request` and waits for its final outcome.
    ///
    /// The outcome comes as a reply. Replies are best effort, so the booking is also looked up every second.
    /// - Parameters:
    ///   - body: the request, a JSON object.
    ///   - requestID: its `request_id`.
    ///   - timeout: how long to wait; the request may still be booked after that.
    /// - Returns: the outcome's body, or a reply with `"ok": false` if the id belongs to another request or is invalid.
    /// - Throws: ``ClientError/nobodyServes(_:)`` at once if no queue takes it; after `timeout` the reason.
    public func request(
        _ body: [UInt8], requestID: String, timeout: Duration
    ) async throws(ClientError) -> [UInt8] {
        let message = ClientMessage(
            RoutingKey.bookingRequest, body, messageID: requestID, correlationID: UUID().uuidString.lowercased())
        let pending = PendingQuery(message, isAwaited: Self.isFinal)
        let polling = Task {
            while (try? await Task.sleep(for: .seconds(1))) != nil {
                let query = JSON.encode(BookingQuery(requestID: requestID))
                let reply = try? await ask(RoutingKey.queryBooking, query, timeout: .seconds(5))
                guard let reply, Self.isFinalOutcome(reply, of: body) else { continue }
                return pending.receive(reply)
            }
        }
        defer { polling.cancel() }
        return try await reply(to: pending, timeout: timeout)
    }

    /// Publishes a `booking.group` and waits until all of its bookings are decided.
    /// - Parameters:
    ///   - body: the group, a JSON object.
    ///   - timeout: how long to wait; the group may still be booked after that.
    /// - Returns: the reply's body (``GroupAnswer``), or a reply with `"ok": false`.
    /// - Throws: as ``request(_:requestID:timeout:)``.
    public func requestGroup(_ body: [UInt8], timeout: Duration) async throws(ClientError) -> [UInt8] {
        try await ask(RoutingKey.bookingGroup, body, timeout: timeout, takes: Self.hasNoPendingBooking)
    }

    /// Whether a reply is final: the booking is no longer pending.
    private static let isFinal: @Sendable ([UInt8]) -> Bool = { body in
        (try? JSON.object(body))?["status"]?.string != "pending"
    }

    /// Whether a reply to `query.booking` is the final outcome of this request, and not of another with the same id.
    private static func isFinalOutcome(_ reply: [UInt8], of request: [UInt8]) -> Bool {
        guard isFinal(reply), let outcome = try? JSON.object(reply) else { return false }
        // A request with an invalid id has become a dead letter and will have no outcome.
        if outcome["code"]?.string == CommandReply.Code.invalidRequest.rawValue { return true }
        guard outcome["event"] != nil, let request = try? JSON.object(request) else { return false }
        // Outcomes have normalised fields, and leave out invalid ones.
        let textsMatch = ["passenger_name", "email", "destination"].allSatisfy { field in
            guard let stored = outcome[field]?.string, let sent = request[field]?.string else { return true }
            // Only e-mail addresses are trimmed. Swift compares strings regardless of their Unicode normal form.
            return stored == sent || stored == Text.trimmed(sent)
        }
        let age = outcome["passenger_age"]?.integer
        return textsMatch && (age == nil || age == request["passenger_age"]?.integer)
    }
}
