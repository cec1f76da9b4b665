import CarameloContract
import CarameloPostgres
import CarameloRuntime

extension PostgresConnection {
    /// `booking.comment`: stores what a passenger writes about a booking. It replaces an earlier comment.
    /// - Parameter isSuperseded: whether this is a duplicate, and a later comment has been stored.
    /// - Returns: `nil` if no such request is stored.
    func comment(
        _ command: Received<BookingComment>, _ locked: LockedBookings, isSuperseded: Bool
    ) -> Execution? {
        let comment = command.message
        guard let booking = locked[comment.requestID] else { return nil }
        guard booking.isVisible(to: command.publisher) else { return .reply(.notFound(.booking(booking.requestID))) }
        if let obstacle = locked.obstacle(to: [.comment], on: booking, by: command.publisher) { return obstacle }
        if isSuperseded { return .reply(.superseded) }
        let opinion = Opinion(of: comment.text, rating: comment.rating)
        let topics = opinion.topics.map(\.rawValue).joined(separator: " ")
        enqueue(
            """
            INSERT INTO comments AS c (booking_number, request_id, destination, publisher, text, rating, sentiment,
                topics)
            VALUES (\(booking.number), \(booking.requestID), \(booking.destination), \(booking.publisher),
                \(comment.text), \(comment.rating), \(opinion.sentiment.rawValue), \(topics))
            ON CONFLICT (booking_number) DO UPDATE SET text = excluded.text, rating = excluded.rating,
                sentiment = excluded.sentiment, topics = excluded.topics, written_at = now()
            WHERE (c.text, c.rating) IS DISTINCT FROM (excluded.text, excluded.rating)
            """)
        return .reply(.done)
    }
}
