import CarameloModel

extension Observations {
    /// Collects the observed final states of the given bookings, flights and destinations.
    /// - Parameter seen: the events; nil if `booking.changed` isn't published.
    package func traces(of subjects: some Sequence<String>, _ seen: SeenEvents?) -> [String: Trace] {
        var traces: [String: Trace] = [:]
        for subject in subjects {
            var trace = Trace()
            trace.details = bookings[subject]?.details ?? Details()
            trace.comment = bookings[subject]?.comment
            trace.changes = seen.map { ($0.changes[subject] ?? [:]).sorted { $0.key < $1.key }.map(\.value) }
            trace.fare = destinations[subject]
            trace.flight = flights[subject]?.scheduled
            traces[subject] = trace
        }
        return traces
    }

    /// Adds the comments, by request id, to the bookings.
    package mutating func add(comments: [String: String]) {
        for (id, text) in comments { bookings[id]?.comment = text }
    }
}

extension [SentChain] {
    /// The request ids of the chains about bookings.
    package var requestIDs: [String] { compactMap(\.chain.request?.id) }

    /// The ids of the flights that the chains schedule.
    package var flights: [String] {
        compactMap { if case .schedule(let change)? = $0.chain.links.first?.command { change.flight } else { nil } }
    }
}
