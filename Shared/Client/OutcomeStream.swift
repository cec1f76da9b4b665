/// A stream of events about bookings that reconnects automatically, and ends when its task is cancelled.
///
/// Create it with ``BookingClient/outcomes(of:onInterruption:)`` or ``BookingClient/events(of:onInterruption:)``. It
/// uses a temporary queue, and therefore misses the events that are published while it is disconnected.
public struct OutcomeStream: AsyncSequence, Sendable {
    fileprivate let client: BookingClient
    fileprivate let selection: BookingClient.Selection
    fileprivate let first: AsyncThrowingStream<Announcement, any Error>
    fileprivate let onInterruption: @Sendable (ClientError?) -> Void

    /// Returns an iterator over the events that have arrived since the stream was created. Iterate a stream only once.
    public func makeAsyncIterator() -> Iterator { Iterator(stream: self, current: first.makeAsyncIterator()) }

    /// The iterator of an ``OutcomeStream``. After a lost connection, it tries to reconnect every 500 ms.
    public struct Iterator: AsyncIteratorProtocol {
        fileprivate let stream: OutcomeStream
        /// Nil while there is no connection.
        fileprivate var current: AsyncThrowingStream<Announcement, any Error>.Iterator?

        /// Waits for the next event; returns nil when the task is cancelled.
        public mutating func next() async -> Announcement? {
            while !Task.isCancelled {
                do {
                    if current == nil {
                        current = try await stream.client.feed(stream.selection).makeAsyncIterator()
                        stream.onInterruption(nil)
                    }
                    if let announcement = try await current?.next() { return announcement }
                    current = nil
                } catch {
                    if current != nil { stream.onInterruption(error as? ClientError ?? .closed) }
                    current = nil
                    try? await Task.sleep(for: .milliseconds(500))
                }
            }
            return nil
        }
    }
}

extension BookingClient {
    /// Streams the confirmations, rejections, cancellations and changes that are published from now on. The stream
    /// reconnects after a lost connection, and ends when the task is cancelled.
    ///
    /// Call this method before you publish a request, so that you do not miss its outcome. Events that are published
    /// while there is no connection are missed; fetch those bookings with a `BookingQuery`. Events that this version
    /// does not know are skipped.
    /// - Parameters:
    ///   - publisher: restricts the stream to this publisher's bookings. Nil means all bookings, or for a publisher's
    ///     login its own bookings.
    ///   - onInterruption: called with the error when the connection is lost, and with nil after reconnecting.
    /// - Throws: the error of the first connection, if that connection fails.
    public func outcomes(
        of publisher: String? = nil, onInterruption: @escaping @Sendable (ClientError?) -> Void
    ) async throws(ClientError) -> OutcomeStream {
        try await stream(Selection(publisher: publisher, includesUnknownEvents: false), onInterruption)
    }

    /// Streams events as ``outcomes(of:onInterruption:)`` does, but includes the events that this version does not
    /// know; see ``Announcement/isKnown``.
    public func events(
        of publisher: String? = nil, onInterruption: @escaping @Sendable (ClientError?) -> Void
    ) async throws(ClientError) -> OutcomeStream {
        try await stream(Selection(publisher: publisher, includesUnknownEvents: true), onInterruption)
    }

    private func stream(
        _ selection: Selection, _ onInterruption: @escaping @Sendable (ClientError?) -> Void
    ) async throws(ClientError) -> OutcomeStream {
        OutcomeStream(
            client: self, selection: selection, first: try await feed(selection), onInterruption: onInterruption)
    }
}
