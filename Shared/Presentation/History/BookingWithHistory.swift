import CarameloClient
import CarameloContract

/// Everything that the services know about one booking: its status, history, group and dead letters. `bookings status`
/// and the booking's page both show it.
package struct BookingWithHistory: Sendable {
    package let requestID: String
    package let status: Result<BookingStatus, QueryFailure>
    /// The steps that could be read. ``BookingHistory/next`` is set if later steps are missing.
    package let history: BookingHistory?
    package let historyFailure: QueryFailure?
    /// All bookings of the booking's group, ordered by number; empty without a group.
    package let group: Result<[BookingStatus], QueryFailure>
    package let letters: BookingLetters

    private static let maxHistoryPages = 20
    /// The search must be limited, because a short id occurs in many dead letters by chance.
    private static let maxLetterPages = 5

    /// Sends the queries, concurrently where possible.
    /// - Parameters:
    ///   - known: the booking, if the caller has already queried it.
    ///   - readsAllPages: removes the page limits for the history and the dead letters. Use it with a client that has a
    ///     deadline.
    ///   - readsGroup: pass false to leave ``group`` empty, if the caller queries the whole trip instead.
    ///   - letterQueries: the client for the dead letters, if they have another deadline.
    package init(
        of requestID: String, known: BookingStatus? = nil, readsAllPages: Bool = false, readsGroup: Bool = true,
        _ queries: QueryClient, letterQueries: QueryClient? = nil
    ) async {
        async let steps = Self.history(of: requestID, maxPages: readsAllPages ? .max : Self.maxHistoryPages, queries)
        async let letters = BookingLetters(
            of: requestID, maxPages: readsAllPages ? .max : Self.maxLetterPages, letterQueries ?? queries)
        self.requestID = requestID
        status = if let known { .success(known) } else { await queries.ask(BookingQuery(requestID: requestID)) }
        // Only the history names the group of a pending booking.
        let groupID = if let outcome = try? status.get().outcome { outcome.groupID } else { await steps.read?.groupID }
        group = if readsGroup, let groupID { await queries.members(ofGroup: groupID) } else { .success([]) }
        history = await steps.read
        historyFailure = await steps.failure
        self.letters = await letters
    }

    /// Nil if the booking is unknown or the query has failed.
    package var booking: BookingStatus? { try? status.get() }

    /// Whether booking-intake has replied that there is no such booking.
    package var isUnknown: Bool { if case .failure(let failure) = status { failure.code == .notFound } else { false } }

    /// The current flight. Only the history names the flight of a pending booking, which may have been moved.
    package var flightID: String? {
        booking?.outcome?.flightID ?? history?.steps.compactMap { $0.after?.flightID }.last
    }

    /// Whether there is a confirmation that can be sent again.
    package var hasConfirmation: Bool {
        guard let outcome = booking?.outcome, outcome.status == .confirmed else { return false }
        return outcome.email?.isEmpty == false && history?.steps.contains(where: \.isRecord) != true
    }

    private static func history(
        of requestID: String, maxPages: Int, _ queries: QueryClient
    ) async -> (read: BookingHistory?, failure: QueryFailure?) {
        var history: BookingHistory?
        for _ in 0..<maxPages {
            switch await queries.ask(HistoryQuery(requestID: requestID, after: history?.next)) {
            case .failure(let failure): return (history, failure)
            case .success(let page) where history == nil: history = page
            case .success(let page):
                history?.steps += page.steps
                history?.next = page.next
            }
            if history?.next == nil { break }
        }
        return (history, nil)
    }
}

extension BookingHistory {
    /// The step in which the booking was requested.
    package var request: HistoryStep? { steps.first { $0.step == .requested } }
}
