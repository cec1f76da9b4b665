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
    @Option(
        help: ArgumentHelp(
            "What <trip> is. Needed if it matches several trips, and to change a trip that is named by digits in a "
                + "script, with --yes or with --json.",
            valueName: "kind"))
    var by: Kind?

    private typealias Match = (kind: Kind, trip: TripBookings)

    /// Looks up the trip.
    /// - Parameter actsUnasked: whether the command changes the trip without a question.
    func find(actsUnasked: Bool, _ broker: Broker) async throws -> TripBookings {
        if by == nil, actsUnasked { try BookingNumber.refuseDigits(text, kinds: Kind.allValueStrings) }
        let matches = try await broker.withClient { client throws(ClientError) in try await self.matches(broker, client)
        }
        guard let match = matches.first else {
            throw TripProblem.notFound("No trip matches \(text.shown). `bookings find` searches by name or address.")
        }
        guard matches.allSatisfy({ $0.trip.bookings[0].id == match.trip.bookings[0].id }) else {
            let choices = matches.map {
                "--by \($0.kind) for booking \(BookingSummary($0.trip.bookings[0]).numberAndName)"
            }
            throw TripProblem.ambiguous(
                "\(text.shown) matches several trips. Add \(choices.joined(separator: ", or ")).")
        }
        return match.trip
    }

    /// Returns the trips that the text can mean. There may be several, because an id may consist of digits,
    /// and a group id may equal a request id.
    private func matches(_ broker: Broker, _ client: BookingClient) async throws(ClientError) -> [Match] {
        var matches: [Match] = []
        for kind in by.map({ [$0] }) ?? Kind.allCases {
            guard let query = query(by: kind) else { continue }
            switch try await client.trip(query, of: broker.publisher, timeout: broker.timeout) {
            case .failed(let reply) where reply.code == .notFound || reply.code == .invalidRequest: continue
            case .failed(let reply): throw .unreadable(reply.reason)
            case .answered(let trip): if !trip.bookings.isEmpty { matches.append((kind, trip)) }
            }
        }
        return matches
    }

    private func query(by kind: Kind) -> TripQuery? {
        let id = PastedText.name(in: text)
        return switch kind {
        case .number: (by == .number ? Int(id) : BookingNumber.read(text)).map(TripQuery.init(bookingNumber:))
        case .request: TripQuery(requestID: id)
        case .group: TripQuery(groupID: id)
        }
    }
}
