import CarameloClient
import CarameloContract
import CarameloMailServer
import CarameloSupport
import Testing

extension MailTests {
    @Test("report each command once to each address of a trip, with two replicas")
    func tripCommands() async throws {
        let server = try MailServer()
        defer { server.stop() }
        let settings = environment(server).merging(["NOTIFY_LOCALE": "en"]) { $1 }
        try await TestSystem.with(["booking-intake", "pricing", "notifier"], environment: settings) { system in
            try system.start("notifier")
            var seen: Set<String> = []
            /// Sends a command, waits for a new mail in the history of each booking in `ids`, and returns the new
            /// mails, except welcome mails.
            func mails(after key: String, _ body: String, about ids: [String]) async throws -> [ReceivedMail] {
                var counts: [String: Int] = [:]
                for id in ids { counts[id] = try await mailCount(id, system) }
                _ = try await system.client.ask(key, Array(body.utf8), id: nil, timeout: .hang)
                for id in ids {
                    try await eventually("a mail about \(id)") { try await mailCount(id, system) > counts[id] ?? 0 }
                }
                let all = try server.report().mails.filter { !$0.subject.hasPrefix("Welcome") }
                return all.filter { seen.insert($0.messageID).inserted }.sorted { $0.to < $1.to }
            }
            for (flight, day) in [("OUT", 1), ("NEW", 2), ("BACK", 9)] {
                try await system.command(
                    "flight schedule \(flight) --destination Cali --departs 2100-01-0\(day)T14:00:00Z --seats 9")
            }
            let requests = [
                request("a", "OUT"), request("b", "OUT"), request("c", "BACK"), request("d", "BACK"),
                request("guest", "OUT", to: "guest"),
            ]
            let group = #"{"group_id": "g", "requests": [\#(requests.joined(separator: ","))]}"#
            #expect(try await mails(after: "booking.group", group, about: ["a", "d", "guest"]).count == 2)

            let delay =
                #"{"flight_id": "OUT", "destination": "Cali", "departs_at": "2100-01-01T18:00:00Z", "seats": 9}"#
            let delayed = try await mails(after: "flight.schedule", delay, about: ["a", "b", "guest"])
            #expect(delayed.map { $0.parts[0].text.contains("Still booked: Flight BACK") } == [true, false])
            #expect(delayed.allSatisfy { $0.subject.hasSuffix("new flight time") })

            let new = ["a", "b"].map { request("new-\($0)", "NEW", #", "replaces": "\#($0)", "has_pet": true"#) }
            let exchange = #"{"requests": [\#(new.joined(separator: ","))]}"#
            let exchanged = try await mails(after: "trip.exchange", exchange, about: ["a", "new-b"])
            try #require(exchanged.map { $0.subject.hasSuffix("and 1 more: changed") } == [true])
            #expect(exchanged[0].parts[0].text.contains("Difference: +COP 80,000"))
            let entries = exchanged[0].calendarFiles.sorted { $0.key < $1.key }
            #expect(entries.map { $0.value.contains("METHOD:CANCEL") } == [false, false, true, true])

            #expect(
                exchanged[0].parts[0].text.contains(
                    /(?s)flight NEW to Cali on [^.]*January 2.* replaces flight OUT to Cali\..*New: Flight NEW.*Still booked/
                ))

            let dog =
                #"{"keep_fare": true, "requests": [\#(request("dog", "BACK", #", "replaces": "d", "has_pet": true"#))]}"#
            let pet = try #require(try await mails(after: "trip.exchange", dog, about: ["d", "dog"]).first)
            #expect(pet.parts[0].text.contains("Ana dog will now travel with a pet on flight BACK"))
            #expect(pet.parts[0].text.matches(of: /Flight (\w+)/).map(\.1) == ["NEW", "BACK"])
            #expect(!pet.parts[1].text.contains("<s>"))
            #expect(pet.calendarFiles.map { $0.value.contains("METHOD:CANCEL") } == [false])

            let cancelled = try await mails(
                after: "trip.cancel", #"{"request_ids": ["c", "dog"]}"#, about: ["c", "dog"])
            #expect(cancelled.map { $0.parts[0].text.contains("Still booked: Flight NEW") } == [true])

            let lost = try await mails(after: "flight.cancel", #"{"flight_id": "NEW"}"#, about: ["new-a", "new-b"])
            #expect(lost.map { $0.parts[0].text.contains("no other upcoming flight") } == [true])
        }
    }

    @Test(
        "warn a passenger whose flights are out of order",
        arguments: [("en", "flight BACK departs before flight OUT"), ("es", "el vuelo BACK sale antes de que llegue")])
    func outOfOrder(language: String, warning: String) async throws {
        let server = try MailServer()
        defer { server.stop() }
        let settings = environment(server).merging(["NOTIFY_LOCALE": language]) { $1 }
        try await TestSystem.with(["booking-intake", "pricing", "notifier"], environment: settings) { system in
            func schedule(_ flight: String, day: Int) async throws {
                try await system.command(
                    "flight schedule \(flight) --destination Cali --departs 2100-01-0\(day)T14:00:00Z --seats 9")
            }
            func warnings() throws -> Int { try server.report().mails.count { $0.parts[0].text.contains(warning) } }
            try await schedule("OUT", day: 1)
            try await schedule("BACK", day: 5)
            try await system.command(
                "request --name Ana --age 30 --email a@example.com --flight OUT --flight BACK --id g --yes")
            try await eventually("the confirmation") { try await mailCount("g.1", system) == 1 }
            #expect(try warnings() == 0)
            try await schedule("OUT", day: 8)
            try await eventually("the mail about the delay") { try await mailCount("g.1", system) == 2 }
            #expect(try warnings() == 1)
        }
    }

    private func request(_ id: String, _ flight: String, to name: String = "family", _ more: String = "") -> String {
        """
        {"request_id": "\(id)", "passenger_name": "Ana \(id)", "passenger_age": 30, "email": "\(name)@example.com",
         "destination": "Cali", "flight_id": "\(flight)"\(more)}
        """
    }

    private func mailCount(_ requestID: String, _ system: TestSystem) async throws -> Int {
        let query = JSON.encode(HistoryQuery(requestID: requestID))
        let history = try await system.client.ask("query.history", query, id: nil, timeout: .hang)
        return String(decoding: history, as: UTF8.self).ranges(of: "\"mailed\"").count
    }
}
