import CarameloAMQP
import CarameloContract

/// A message of the exchange `booking_notifications`.
public struct Announcement: Sendable {
    /// The original message.
    public let message: AMQPMessage

    /// The name of its event, such as `booking.confirmed`; nil if the body has none.
    public var event: String? { (try? JSON.object(message.body))?["event"]?.string }

    /// Whether this version knows the event. Later versions may publish events that ``outcome()`` can't read or would
    /// misread.
    public var isKnown: Bool { event.map(Self.knownEvents.contains) ?? false }

    private static let knownEvents = [
        RoutingKey.bookingConfirmed, RoutingKey.bookingRejected, RoutingKey.bookingCancelled, RoutingKey.bookingChanged,
    ]

    /// The outcome or cancellation.
    /// - Throws: ``ClientError/unreadable(_:)`` if it is something else.
    public func outcome() throws(ClientError) -> BookingOutcome {
        do {
            return try JSON.decode(BookingOutcome.self, from: message.body)
        } catch {
            throw .unreadable("\(error)")
        }
    }
}

extension BookingClient {
    /// Streams every outcome and cancellation published from now on. The connection closes when the stream ends.
    ///
    /// The method returns once the queue is bound, so nothing published afterwards is missed. The stream throws a
    /// ``ClientError`` if the connection is lost, or if more than 100,000 messages wait to be read. Outcomes are then
    /// missed until the next call. Events that this version doesn't know are skipped.
    /// - Parameter publisher: limits the stream to this publisher's bookings. Nil means all, or its own for a
    ///   publisher's login.
    /// - Throws: ``ClientError/nobodyServes(_:)`` if the exchange doesn't exist; otherwise why the broker can't be
    ///   reached.
    public func outcomes(of publisher: String? = nil) async throws(ClientError) -> AsyncThrowingStream<
        Announcement, any Error
    > {
        try await feed(Selection(publisher: publisher, includesUnknownEvents: false))
    }

    /// Which events a stream delivers.
    struct Selection: Sendable {
        var publisher: String?
        let includesUnknownEvents: Bool
    }

    func feed(_ selection: Selection) async throws(ClientError) -> AsyncThrowingStream<Announcement, any Error> {
        let (stream, continuation) = AsyncThrowingStream<Announcement, any Error>.makeStream(
            bufferingPolicy: .bufferingOldest(OutcomeFeed.maxBuffered))
        let connection = BrokerConnection(name, to: addresses, role: OutcomeFeed(continuation, selection)) { _ in }
        continuation.onTermination = { _ in Task { await connection.stop() } }
        do throws(AMQPError) {
            try await connection.connect()
        } catch {
            await connection.stop()
            if error.code == .server(404) { throw .nobodyServes("outcomes") }
            // A publisher's login may not read everybody's outcomes.
            guard selection.publisher == nil, error.description.contains("'\(Exchange.bookingNotifications)'"),
                let own = try await publisher()
            else { throw ClientError(error) }
            return try await feed(Selection(publisher: own, includesUnknownEvents: selection.includesUnknownEvents))
        }
        return stream
    }
}

/// Consumes `booking_notifications`, or a publisher's part of `booking_outcomes`, through an exclusive queue, which the
/// broker deletes with the connection.
private struct OutcomeFeed: ConnectionRole {
    /// The most messages that wait to be read.
    static let maxBuffered = 100_000
    private static let channel: UInt16 = 1

    let stream: AsyncThrowingStream<Announcement, any Error>.Continuation
    private let selection: BookingClient.Selection
    private var isOpen = false

    init(_ stream: AsyncThrowingStream<Announcement, any Error>.Continuation, _ selection: BookingClient.Selection) {
        self.stream = stream
        self.selection = selection
    }

    mutating func open(on connection: inout AMQPConnection) throws(AMQPError) {
        try connection.openChannel(Self.channel)
        let queue = try connection.declareQueue("", isDurable: false, channel: Self.channel).name
        let publisher = selection.publisher
        try connection.bind(
            queue: queue, to: publisher == nil ? Exchange.bookingNotifications : Exchange.bookingOutcomes,
            routingKey: publisher.map { PublisherScope($0).name + ".*" } ?? "", channel: Self.channel)
        try connection.consume(queue, prefetch: 0, channel: Self.channel, noAck: true)
        isOpen = true
    }

    mutating func receive(_ incoming: AMQPIncoming, on _: inout AMQPConnection) {
        guard case .delivery(let delivery) = incoming else { return }
        let announcement = Announcement(message: delivery.message)
        guard selection.includesUnknownEvents || announcement.isKnown else { return }
        if case .dropped = stream.yield(announcement) {
            stream.finish(throwing: ClientError.overflow(Self.maxBuffered))
        }
    }

    /// Ends the stream and the connection. Reconnecting would silently miss outcomes.
    mutating func lose(_ error: AMQPError?) {
        if isOpen { stream.finish(throwing: error.map(ClientError.init)) }
    }
}
