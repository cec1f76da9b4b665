import CarameloClient
import CarameloContract

/// What the services know of one booking. A part is nil if its query got no reply.
struct BookingStory: Sendable {
    let requestID: String
    private(set) var booking: BookingStatus?
    /// Whether booking-intake has replied that there is no such booking.
    private(set) var isUnknown = false
    /// It has ``BookingHistory/next`` if it is too long to be read whole.
    let history: BookingHistory?
    let letters: BookingLetters?
    /// The bookings of its group, by number; empty without a group.
    private(set) var family: [BookingStatus]? = []
    /// Also nil without a flight.
    private(set) var flight: Flight?

    /// The most pages that are read of a history or a group.
    private static let maxPages = 20

    /// Sends the queries, as many at once as it can.
    init(of requestID: String, _ queries: QueryClient) async {
        async let reply = queries.reply(to: BookingQuery(requestID: requestID))
        async let steps = Self.history(of: requestID, queries)
        async let mentions = BookingLetters(of: requestID, queries)
        self.requestID = requestID
        history = await steps
        letters = await mentions
        switch await reply {
        case .answered(let status): booking = status
        case .failed(let refusal): isUnknown = refusal.code == .notFound
        case nil: break
        }
        if let groupID = booking?.outcome?.groupID ?? history?.groupID {
            family = await Self.members(of: groupID, queries)
        }
        if let flightID = booking?.outcome?.flightID ?? request?.after?.flightID {
            flight = await queries.read(FlightQuery(flightID: flightID))
        }
    }

    /// The step in which the booking was requested.
    var request: HistoryStep? { history?.steps.first { $0.step == .requested } }

    /// Whether there is a confirmation that can be sent again.
    var hasConfirmation: Bool {
        guard let outcome = booking?.outcome, outcome.status == .confirmed else { return false }
        return outcome.email?.isEmpty == false && history?.steps.contains(where: \.isRecord) != true
    }

    private static func history(of requestID: String, _ queries: QueryClient) async -> BookingHistory? {
        guard var history = await queries.read(HistoryQuery(requestID: requestID)) else { return nil }
        for _ in 1..<maxPages where history.next != nil {
            guard let page = await queries.read(HistoryQuery(requestID: requestID, after: history.next)) else { break }
            history.steps += page.steps
            history.next = page.next
        }
        return history
    }

    /// A group's id may also be a number or a name, so the search may find other bookings too.
    private static func members(of groupID: String, _ queries: QueryClient) async -> [BookingStatus]? {
        var members: [BookingStatus] = []
        var after: String?
        for _ in 0..<maxPages {
            guard let page = await queries.read(FindQuery(text: groupID, after: after)) else { return nil }
            let found = await only(page.bookings, of: groupID, queries)
            members += found
            after = page.next
            // A group's numbers are close together. A page without members only continues the search by name.
            if after == nil || found.isEmpty && !members.isEmpty { break }
        }
        return members.sorted { $0.number < $1.number }
    }

    /// Only its history names the group of a pending booking.
    private static func only(
        _ bookings: [BookingStatus], of groupID: String, _ queries: QueryClient
    ) async -> [BookingStatus] {
        await withTaskGroup(of: BookingStatus?.self) { tasks in
            for booking in bookings {
                tasks.addTask {
                    if let outcome = booking.outcome { return outcome.groupID == groupID ? booking : nil }
                    let history = await queries.read(HistoryQuery(requestID: booking.id))
                    return history?.groupID == groupID ? booking : nil
                }
            }
            var members: [BookingStatus] = []
            for await case let member? in tasks { members.append(member) }
            return members
        }
    }
}

extension BookingStatus {
    /// Nil while it is pending.
    var outcome: BookingOutcome? { if case .decided(let outcome) = self { outcome } else { nil } }

    var id: String {
        switch self {
        case .pending(let requestID, _): requestID
        case .decided(let outcome): outcome.requestID
        }
    }

    var number: Int {
        switch self {
        case .pending(_, let number): number
        case .decided(let outcome): outcome.bookingNumber
        }
    }
}
