import CarameloAMQP
import CarameloClient
import CarameloContract
import CarameloMailServer
import CarameloSupport
import Testing

extension MailTests {
    private struct Group: Encodable {
        let groupID: String
        let requests: [BookingRequest]

        enum CodingKeys: String, CodingKey {
            case groupID = "group_id"
            case requests
        }
    }

    @Test("confirm the largest group once for each address, with two replicas")
    func trip() async throws {
        let server = try MailServer()
        defer { server.stop() }
        try await TestSystem.with(["booking-intake", "pricing", "notifier"], environment: environment(server)) {
            system in
            try system.start("notifier")
            try await system.command("flight schedule AV1 --destination Cali --departs 2100-01-01T14:00:00Z --seats 50")
            let requests = (0..<50).map { index in
                BookingRequest(
                    requestID: "trip.\(index)", passengerName: String(repeating: "𠮷", count: 200), passengerAge: 30,
                    email: index == 7 ? "guest@example.com" : "family@example.com", destination: "Cali", flightID: "AV1"
                )
            }
            let group = JSON.encode(Group(groupID: "trip", requests: requests))
            _ = try await system.client.ask("booking.group", group, id: nil, timeout: .hang)
            for request in requests {
                let query = JSON.encode(HistoryQuery(requestID: request.requestID))
                try await eventually("the mail in the history of \(request.requestID)") {
                    let history = try await system.client.ask("query.history", query, id: nil, timeout: .hang)
                    return String(decoding: history, as: UTF8.self).contains("\"mailed\"")
                }
            }
            let confirmations = try server.report().mails.filter { $0.calendar != nil }
            let entries = confirmations.map { "\($0.to) \($0.calendarFiles.count)" }
            #expect(Set(entries) == ["family@example.com 49", "guest@example.com 1"])
            #expect(Set(confirmations.map(\.messageID)).count == 2)
        }
    }

    @Test("confirm a whole trip when only the event of its second booking is replayed")
    func replayedTrip() async throws {
        let server = try MailServer()
        defer { server.stop() }
        try await TestSystem.with(["booking-intake", "pricing"], environment: environment(server)) { system in
            try await system.command("flight schedule AV1 --destination Cali --departs 2100-01-01T14:00:00Z --seats 2")
            var listener = try RawChannel(system.amqpURL)
            try listener.listen("watch", to: "booking_outcomes", key: "#")
            let requests = ["Ana", "Luis"].map { name in
                BookingRequest(
                    requestID: name, passengerName: name, passengerAge: 30, email: "family@example.com",
                    destination: "Cali", flightID: "AV1")
            }
            let group = JSON.encode(Group(groupID: "trip", requests: requests))
            _ = try await system.client.ask("booking.group", group, id: nil, timeout: .hang)
            let outcomes = try listener.take(2).map(\.message)
            var replay = try #require(outcomes.first { String(decoding: $0.body, as: UTF8.self).contains("Luis") })

            // The message for the mail and the bundles of the events never reach notifier.
            var drain = try RawChannel(system.amqpURL)
            try drain.consume("notifier.settled")
            _ = try drain.take(3, within: 2)
            drain.close()

            replay.headers["caramelo-attempts"] = .int(1)
            replay.headers["caramelo-replay"] = .text("replay")
            try listener.publish(replay, to: "", key: "notifier.settled")
            let notifier = try system.start("notifier")
            try await eventually("a mail or a failure") {
                try !server.report().mails.isEmpty || notifier.logged.contains("message failed")
            }
            #expect(try server.report().mails.map(\.calendarFiles.count) == [2])
        }
    }
}
