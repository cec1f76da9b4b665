import ArgumentParser
import CarameloClient
import CarameloContract

/// The options that limit `bookings forget` to some bookings.
struct ErasureSelection: ParsableArguments {
    @Option(
        name: .customLong("trip"),
        help: ArgumentHelp(
            "Only this trip, by its group id, or by the id or number of any of its bookings; can be repeated.",
            valueName: "id"))
    var trips: [String] = []
    @Option(
        name: .customLong("booking"),
        help: ArgumentHelp("Only this booking, by its request id or number; can be repeated.", valueName: "id"))
    var bookings: [String] = []

    var isEmpty: Bool { trips.isEmpty && bookings.isEmpty }

    /// The `request_ids` of the command; nil without a selection.
    func requestIDs(at email: String?, _ broker: Broker) async throws -> [String]? {
        if isEmpty { return nil }
        var found: [BookingSummary] = []
        if let email { found = try await broker.bookings(at: email) }
        let unmatched = (trips + bookings).filter { name in !found.contains { $0.isNamed(name, asTrip: true) } }
        for name in unmatched {
            // A booking that an earlier run has erased no longer has the address.
            let more = try await broker.trips(named: name).filter { email == nil || $0.lacksPersonalData }
            let known = Set(found.map(\.id))
            found += more.filter { !known.contains($0.id) }
        }
        do { return try requestIDs(among: found) } catch { throw broker.report(error) }
    }

    /// A name that matches none of the bookings is passed on as a request id. booking-intake refuses it, unless that
    /// booking once had the address.
    func requestIDs(among found: [BookingSummary]) throws(TripProblem) -> [String] {
        let allTrips = found.trips
        var ids: [String] = []
        for (name, isTrip) in trips.map({ ($0, true) }) + bookings.map({ ($0, false) }) {
            let matches = (isTrip ? allTrips : found.map { [$0] }).filter { candidates in
                candidates.contains { $0.isNamed(name, asTrip: isTrip) }
            }
            guard matches.count < 2 else {
                let candidates = matches.map { $0[0] }.namesAndNumbers
                throw .ambiguous(
                    "\(name.shown) is both a number and an id. Use another name for one of: \(candidates).")
            }
            ids += matches.first?.map(\.id) ?? [name]
        }
        return ids.distinct
    }
}

extension BookingSummary {
    fileprivate var lacksPersonalData: Bool { outcome != nil && name == nil && details.email == nil }

    fileprivate func isNamed(_ name: String, asTrip: Bool) -> Bool {
        id == name || "\(number)" == name || asTrip && outcome?.groupID == name
    }
}

extension Broker {
    /// The bookings that have a name as their id, number or group id, and the other bookings of their trips.
    fileprivate func trips(named name: String) async throws -> [BookingSummary] {
        // Such bookings come first in the reply, so one page is enough.
        let named = try await require(FindQuery(text: name)).bookings.map { BookingSummary($0) }
        var found: [String: BookingSummary] = [:]
        for booking in named where booking.isNamed(name, asTrip: true) && found[booking.id] == nil {
            found[booking.id] = booking
            var query = TripQuery(requestID: booking.id)
            repeat {
                let page = try await require(query)
                for member in page.bookings { found[member.id] = BookingSummary(member) }
                query.after = page.next
            } while query.after != nil
        }
        return found.values.sorted { $0.number < $1.number }
    }

    /// All bookings that have an address now.
    func bookings(at email: String) async throws -> [BookingSummary] {
        var found: [BookingSummary] = []
        var query = FindQuery(text: email)
        repeat {
            let page = try await require(query)
            found += page.bookings.map { BookingSummary($0) }
            query.after = page.next
        } while query.after != nil
        return found.reversed()
    }

    /// The reply to a query; a refusal ends the command.
    func require<Query: Answerable>(_ query: Query) async throws -> Query.Reply {
        switch try await withClient({ client throws(ClientError) in try await client.ask(query, timeout: timeout) }) {
        case .answered(let reply): return reply
        case .failed(let refusal): throw refuse(refusal)
        }
    }
}
