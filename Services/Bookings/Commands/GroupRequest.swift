import ArgumentParser
import CarameloClient
import CarameloCommandLine
import CarameloContract

/// A further passenger, as given to `--with`: `Luis Gómez, 9`.
struct Companion: ExpressibleByArgument {
    let name: String
    let age: String

    init?(argument: String) {
        guard let comma = argument.lastIndex(of: ",") else { return nil }
        name = String(argument[..<comma])
        age = String(argument[argument.index(after: comma)...].drop(while: \.isWhitespace))
        if name.isEmpty || age.isEmpty { return nil }
    }
}

extension Broker {
    /// Books several passengers, all or none, and prints the outcomes.
    /// - Parameters:
    ///   - groupID: also the prefix of the requests' ids.
    ///   - requests: the fields of each request, without its id.
    ///   - trip: what the requests have in common.
    ///   - isWaiting: whether to wait for the outcome.
    func requestGroup(_ groupID: String, _ requests: [[String: FieldValue]], on trip: Trip, isWaiting: Bool)
        async throws
    {
        let members = requests.enumerated().map { index, fields in
            fields.merging(["request_id": .text("\(groupID).\(index + 1)")]) { $1 }
        }
        let body = JSON.encode(GroupRequest(groupID: groupID, requests: members))
        try await connected { client throws(ClientError) in
            guard isWaiting else {
                try await client.publish(
                    ClientMessage(RoutingKey.bookingGroup, body, messageID: groupID), timeout: timeout)
                Output.standard.line("The broker has it.")
                return .success
            }
            let answer = try await client.requestGroup(body, timeout: timeout)
            if json { Output.standard.line(answer) }
            switch try Answer<GroupAnswer>(answer) {
            case .answered(let group):
                if !json { await show(group, on: trip, by: client) }
                return group.bookings.allSatisfy { $0.status == .confirmed } ? .success : ExitCode(1)
            case .failed(let reply):
                if !json { explain(reply) }
                return ExitCode(1)
            }
        }
    }

    private func show(_ group: GroupAnswer, on trip: Trip, by client: BookingClient) async {
        await lookups(on: client).learnInstallation()
        group.show()
        if group.bookings.contains(where: { $0.rawReason == BookingOutcome.Reason.unknownDestination.rawValue }) {
            await suggestDestination(for: trip.destination, by: client)
        }
        // The group may be a duplicate that has moved since, so its flight is that of a booking.
        guard trip.flight != nil, let first = group.bookings.first else { return }
        var facts = Table([.text(""), .text("")])
        await lookups(on: client).summary(ofID: first.requestID)?.addFlight(to: &facts)
        facts.write(to: .standard, indent: 2)
    }
}

/// The command `booking.group` with requests as they were typed.
private struct GroupRequest: Encodable {
    let groupID: String
    let requests: [[String: FieldValue]]

    private enum CodingKeys: String, CodingKey {
        case groupID = "group_id"
        case requests
    }
}

extension GroupAnswer {
    fileprivate func show() {
        Output.standard.line(Output.standard.styled("Group \(groupID.printable)", .bold))
        var table = Table([.text("REQUEST"), .text("STATUS"), .number("PRICE"), .text("WHY")])
        for line in bookings {
            table.add([
                .init(line.requestID), .init(line.status.rawValue),
                .init((line.totalPrice ?? line.currentTotal).map(Installation.amount) ?? ""),
                .init(line.rawReason.map(BookingOutcome.Reason.sentence) ?? ""),
            ])
        }
        if bookings.allSatisfy({ $0.status == .confirmed }) {
            let total = bookings.compactMap(\.totalPrice).reduce(0, +)
            table.add(["Total", "", .init(Installation.amount(total), .bold), ""])
        }
        table.write(to: .standard, indent: 2)
    }
}
