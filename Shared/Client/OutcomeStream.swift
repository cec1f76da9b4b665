/// All outcomes and cancellations, whoever requested the booking; see ``BookingClient/outcomes(onInterruption:)``.
public struct OutcomeStream: AsyncSequence, Sendable {
    fileprivate let client: BookingClient
    fileprivate let selection: BookingClient.Selection
    fileprivate let first: AsyncThrowingStream<Announcement, any Error>
    fileprivate let onInterruption: @Sendable (ClientError?) -> Void

    /// Begins to read.
    public func makeAsyncIterator() -> Iterator { Iterator(stream: self, current: first.makeAsyncIterator()) }

    /// Reads the events one by one.
    public struct Iterator: AsyncIteratorProtocol {
        fileprivate let stream: OutcomeStream
        /// Nil while there is no connection.
        fileprivate var current: AsyncThrowingStream<Announcement, any Error>.Iterator?

        /// The next event; nil when the task is cancelled.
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
    /// Streams all outcomes and cancellations from now on. The stream reconnects after a lost connection, and ends when
    /// the task is cancelled.
    ///
    /// Call it before you publish, so that you miss nothing. Outcomes that are published while there is no connection
    /// are missed: fetch them with ``BookingQuery``. Events that this version doesn't know are skipped.
    /// - Parameters:
    ///   - publisher: limits the stream to this publisher's bookings. Nil means all, or its own for a publisher's
    ///     login.
    ///   - onInterruption: called with the reason when the connection is lost, and with nil after reconnecting.
    /// - Throws: why the first connection failed.
    public func outcomes(
        of publisher: String? = nil, onInterruption: @escaping @Sendable (ClientError?) -> Void
    ) async throws(ClientError) -> OutcomeStream {
        try await stream(Selection(publisher: publisher, includesUnknownEvents: false), onInterruption)
    }

    /// Like ``outcomes(of:onInterruption:)``, but includes events that this version doesn't know; see
    /// ``Announcement/isKnown``.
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
