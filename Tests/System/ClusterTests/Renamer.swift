import CarameloContract
import CarameloSupport
import Synchronization

/// Changes the passenger names of bookings in round-robin order, on one channel, 50 times a second. The nth change of a
/// booking sets "Name n".
final class Renamer: Sendable {
    private let state = Mutex((sent: 0, limit: Int.max, isOpen: true))
    private let burstEnd = Mutex(0)

    /// Publishes the changes. The channel stays open until ``close()``, because the channel resends the messages that a
    /// lost leader had not stored.
    func run(_ ids: [String], at url: String) async throws {
        var raw = try RawChannel(url)
        while case let (sent, limit, true) = state.withLock({ $0 }) {
            if sent < limit {
                let (round, index) = sent.quotientAndRemainder(dividingBy: ids.count)
                let body = #"{"request_id": "\#(ids[index])", "passenger_name": "Name \#(round + 1)"}"#
                try raw.publish(Array(body.utf8), key: RoutingKey.bookingChange)
                state.withLock { $0.sent += 1 }
            }
            try raw.hold()
            if sent >= burstEnd.withLock({ $0 }) { try await Task.sleep(for: .milliseconds(20)) }
        }
        raw.close()
    }

    var sent: Int { state.withLock { $0.sent } }

    /// Sends without pauses until `count` changes have been sent in total.
    func burst(until count: Int) { burstEnd.withLock { $0 = count } }

    /// Sends only `count` more changes.
    /// - Returns: the total number of changes.
    func finish(after count: Int) -> Int {
        state.withLock { state in
            state.limit = state.sent + count
            return state.limit
        }
    }

    func close() { state.withLock { $0.isOpen = false } }
}

extension TestSystem {
    /// Counts the applied changes of the bookings, and the changes that are out of a ``Renamer``'s order.
    func renamings(of ids: [String]) async throws -> (all: Int, misplaced: Int) {
        let changes = """
            SELECT count(*) FROM booking_changes JOIN bookings ON number = booking_number
            WHERE request_id IN ('\(ids.joined(separator: "', '"))')
            """
        let isMisplaced = "details #>> '{after,passenger_name}' IS DISTINCT FROM 'Name ' || change"
        return try await (stored(changes), stored("\(changes) AND \(isMisplaced)"))
    }
}
