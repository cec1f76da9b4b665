import ArgumentParser
import CarameloClient
import CarameloCommandLine
import CarameloContract
import CarameloHistory

/// The argument that identifies a trip by a booking number, a request id or a group id.
struct TripName: ParsableArguments {
    enum Kind: String, ExpressibleByArgument, CaseIterable { case number, request, group }

    @Argument(help: ArgumentHelp("The number or request id of any booking, or the group's id.", valueName: "trip"))
    var text: String
    @Option(help: ArgumentHelp("What <trip> is; needed only if it matches several trips.", valueName: "kind"))
    var by: Kind?

    private typealias Match = (kind: Kind, trip: TripBookings)

    /// Looks up the trip.
    func find(_ broker: Broker) async throws -> TripBookings {
        let matches = try await broker.withClient { client throws(ClientError) in try await self.matches(broker, client)
        }
        guard let match = matches.first else {
            throw TripProblem.notFound("No trip matches \(text.shown). `bookings find` searches by name or address.")
        }
        if matches.count == 1 { return match.trip }
        let choices = matches.map { "--by \($0.kind) for booking \(BookingSummary($0.trip.bookings[0]).numberAndName)" }
        throw TripProblem.ambiguous("\(text.shown) matches several trips. Add \(choices.joined(separator: ", or ")).")
    }

    /// Returns the distinct trips that the text can mean. There may be several, because an id may consist of digits,
    /// and a group id may equal a request id.
    private func matches(_ broker: Broker, _ client: BookingClient) async throws(ClientError) -> [Match] {
        var matches: [Match] = []
        for kind in by.map({ [$0] }) ?? Kind.allCases {
            guard let query = query(by: kind) else { continue }
            switch try await client.trip(query, of: broker.publisher, timeout: broker.timeout) {
            case .failed(let reply) where reply.code == .notFound || reply.code == .invalidRequest: continue
            case .failed(let reply): throw .unreadable(reply.reason)
            case .answered(let trip):
                guard let first = trip.bookings.first?.id else { continue }
                if !matches.contains(where: { $0.trip.bookings[0].id == first }) { matches.append((kind, trip)) }
            }
        }
        return matches
    }

    private func query(by kind: Kind) -> TripQuery? {
        let id = PastedText.name(in: text)
        return switch kind {
        case .number: Int(id).map { TripQuery(bookingNumber: $0) }
        case .request: TripQuery(requestID: id)
        case .group: TripQuery(groupID: id)
        }
    }
}
