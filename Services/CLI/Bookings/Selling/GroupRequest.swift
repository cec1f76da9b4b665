import ArgumentParser
import CarameloClient
import CarameloCommandLine
import CarameloContract
import CarameloLanguages

/// The value of one `--with` option: a passenger's name and age, such as `Luis Gómez, 9`.
struct AdditionalPassenger: ExpressibleByArgument {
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
    static func memberID(at index: Int, of groupID: String) -> String { "\(groupID).\(index + 1)" }

    /// Books several seats, all or none, and prints the outcomes.
    /// - Parameters:
    ///   - groupID: the group's id, which is also the prefix of the request ids.
    ///   - requests: the fields of each request, without its id.
    ///   - destination: the destination as typed. If it is unknown, a similar destination is suggested.
    ///   - isWaiting: whether to wait for the outcome.
    func requestGroup(_ groupID: String, _ requests: [[String: FieldValue]], to destination: String?, isWaiting: Bool)
        async throws
    {
        let members = requests.enumerated().map { index, fields in
            fields.merging(["request_id": .text(Self.memberID(at: index, of: groupID))]) { $1 }
        }
        let body = JSON.encode(GroupRequest(groupID: groupID, requests: members))
        try await connected { client throws(ClientError) in
            guard isWaiting else {
                try await client.publish(
                    ClientMessage(RoutingKey.bookingGroup, body, messageID: groupID), timeout: timeout)
                let hint = "The group is queued. To see its outcome: bookings trip show \(groupID.printable)"
                if json { Output.standard.line(JSON.encode(["group_id": groupID])) } else { Output.standard.line(hint) }
                return .success
            }
            let replyBody: [UInt8]
            do throws(ClientError) {
                replyBody = try await client.requestGroup(body, timeout: timeout)
            } catch {
                Output.error.line(
                    "The group may still be booked. To avoid a duplicate, repeat the command with --id "
                        + groupID.shellWord)
                throw error
            }
            if json { Output.standard.line(replyBody) }
            switch try Answer<GroupAnswer>(replyBody) {
            case .answered(let group):
                if !json { await show(group, to: destination, by: client) }
                return group.bookings.allSatisfy { $0.status == .confirmed } ? .success : ExitCode(1)
            case .failed(let reply):
                if !json { explain(reply) }
                return ExitCode(1)
            }
        }
    }

    private func show(_ group: GroupAnswer, to destination: String?, by client: BookingClient) async {
        let query = TripQuery(groupID: group.groupID)
        if case .answered(let trip) = try? await client.trip(query, of: publisher, timeout: timeout) {
            await queries(on: client).complete(trip).write()
        } else {
            await queries(on: client).fetchInstallation()
            group.show()
        }
        adviseFlight(to: destination, after: group.bookings.flatMap { $0.problems ?? [] })
        if group.bookings.contains(where: { $0.reason == .noPromotion }) {
            Output.error.line(FareOptions.fullPriceAdvice)
        }
        if group.bookings.contains(where: { $0.reason == .alreadySeated }) { Output.error.line(SecondSeatCheck.advice) }
        guard let destination, group.bookings.contains(where: { $0.reason == .unknownDestination }) else { return }
        await suggestDestination(for: destination, by: client)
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
    /// Prints the bookings in the reply. This is the fallback if the full trip can't be looked up.
    fileprivate func show() {
        Output.standard.line(Output.standard.styled("Group \(groupID.printable)", .bold))
        var table = Table([.number("NUMBER"), .text("ID"), .text("STATUS"), .number("PRICE"), .text("REASON")])
        for line in bookings {
            table.add([
                .init(line.bookingNumber.map(String.init) ?? ""), .init(line.requestID), .init(line.status.rawValue),
                .init((line.totalPrice ?? line.currentTotal).map(Installation.amount) ?? ""),
                .init(line.reason?.sentence ?? ""),
            ])
        }
        if bookings.allSatisfy({ $0.status == .confirmed }) {
            let total = bookings.compactMap(\.totalPrice).reduce(0, +)
            table.add(["", "Total", "", .init(Installation.amount(total), .bold), ""])
        }
        table.write(to: .standard, indent: 2)
    }
}
