import CarameloContract
import FoundationEssentials

extension BookingClient {
    /// Publishes an encoded `booking.request`, and waits for its outcome.
    ///
    /// Replies can be lost, so the client also polls the booking every second.
    /// - Parameters:
    ///   - body: the request as a JSON object.
    ///   - requestID: the `request_id` in the body.
    ///   - timeout: how long to wait. The request may still be booked afterwards.
    /// - Returns: the body of the outcome, or a refusal with `"ok": false` if the id is invalid or belongs to a
    ///   different request.
    /// - Throws: ``ClientError/nobodyServes(_:)`` immediately if no queue is bound for the request. After `timeout`,
    ///   the error that explains why no outcome has arrived.
    public func request(
        _ body: [UInt8], requestID: String, timeout: Duration
    ) async throws(ClientError) -> [UInt8] {
        var message = ClientMessage(
            RoutingKey.bookingRequest, body, messageID: requestID, correlationID: UUID().uuidString.lowercased())
        message.isInteractive = true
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

    /// Publishes an encoded `booking.group`, and waits until none of its bookings is pending.
    /// - Parameters:
    ///   - body: the group as a JSON object.
    ///   - timeout: how long to wait. The group may still be booked afterwards.
    /// - Returns: the body of a `GroupAnswer`, or a refusal with `"ok": false`.
    /// - Throws: the errors of ``request(_:requestID:timeout:)``.
    public func requestGroup(_ body: [UInt8], timeout: Duration) async throws(ClientError) -> [UInt8] {
        let id = UUID().uuidString.lowercased()
        var message = ClientMessage(RoutingKey.bookingGroup, body, messageID: id, correlationID: id)
        message.isInteractive = true
        return try await reply(to: PendingQuery(message, isAwaited: Self.hasNoPendingBooking), timeout: timeout)
    }

    /// Whether a reply is final: the booking is no longer pending.
    private static let isFinal: @Sendable ([UInt8]) -> Bool = { body in
        (try? JSON.object(body))?["status"]?.string != "pending"
    }

    /// Whether a reply to `query.booking` is the outcome of this request, and not of a different request with the same
    /// id.
    private static func isFinalOutcome(_ reply: [UInt8], of request: [UInt8]) -> Bool {
        guard isFinal(reply), let outcome = try? JSON.object(reply) else { return false }
        // A request with an invalid id has become a dead letter and will have no outcome.
        if outcome["code"]?.string == CommandReply.Code.invalidRequest.rawValue { return true }
        guard outcome["event"] != nil, let request = try? JSON.object(request) else { return false }
        // An outcome has normalised values, and omits the fields that were invalid.
        let textsMatch = ["passenger_name", "email", "destination"].allSatisfy { field in
            guard let stored = outcome[field]?.string, let sent = request[field]?.string else { return true }
            // Only e-mail addresses are trimmed. Swift compares strings regardless of their Unicode normal form.
            return stored == sent || stored == Text.trimmed(sent)
        }
        let age = outcome["passenger_age"]?.integer
        return textsMatch && (age == nil || age == request["passenger_age"]?.integer)
    }
}
