import CarameloContract
import CarameloPostgres
import CarameloRuntime

/// `booking.comment`: stores a passenger's comment about a booking.
struct BookingCommentCommand: OrderedCommand {
    static let route = RouteTable.routes.bookingComment
    let received: Received<BookingComment>

    var accessSet: AccessSet { AccessSet(writes: [.booking(message.requestID)], seats: .untouched) }

    var edits: [Edit] {
        let identity = delivery.identity(with: JSON.encode(message))
        return [
            Edit(
                delivery: delivery, subject: message.requestID, fields: [Edit.comment], identity: identity)
        ]
    }

    func execute(in work: inout UnitOfWork, on connection: isolated PostgresConnection) -> Execution {
        do throws(DecisionError) {
            let booking = try work.state.find(accessSet.writes, for: publisher)[0]
            try work.state.requireAllowed([.comment], on: booking, by: publisher)
            guard work.editLog[booking.requestID].superseded.isEmpty else { return .reply(.superseded) }
            store(about: booking, on: connection)
            return .reply(.done)
        } catch {
            return Execution(error)
        }
    }

    /// Stores the comment, which replaces the booking's earlier comment.
    private func store(about booking: Booking, on connection: isolated PostgresConnection) {
        let analysis = SentimentAnalysis(of: message.text, rating: message.rating)
        let topics = analysis.topics.map(\.rawValue).joined(separator: " ")
        connection.enqueue(
            """
            INSERT INTO comments AS c (booking_number, request_id, destination, publisher, text, rating, sentiment,
                topics)
            VALUES (\(booking.number), \(booking.requestID), \(booking.destination), \(booking.publisher),
                \(message.text), \(message.rating), \(analysis.sentiment.rawValue), \(topics))
            ON CONFLICT (booking_number) DO UPDATE SET text = excluded.text, rating = excluded.rating,
                sentiment = excluded.sentiment, topics = excluded.topics, written_at = now()
            WHERE (c.text, c.rating) IS DISTINCT FROM (excluded.text, excluded.rating)
            """)
    }
}
