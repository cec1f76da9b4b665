import Testing

@testable import CarameloContract

@Suite("What serializers write")
struct SerializerTests {
    private func problems(_ key: String, _ json: String) -> [Problem] {
        BodyCheck.problems(of: body(json), routingKey: key)
    }

    @Test(
        "an unset time is refused in every command",
        arguments: [
            "0001-01-01T00:00:00Z", "0001-01-01T00:00:00-04:56", "1899-12-30T00:00:00Z", "1970-01-01T00:00:00Z",
        ])
    func unsetTime(time: String) throws {
        let passenger = #""request_id": "a", "passenger_name": "A", "passenger_age": 1, "email": "a@b.co""#
        let request = #"\#(passenger), "destination": "Cali""#
        let amounts = #""base_fare": 9, "discount": 0, "tax": 1, "pet_tax": 0"#
        let commands = [
            ("flight.schedule", "sale_ends_at", #"{"flight_id": "F", "sale_ends_at": "\#(time)"}"#),
            ("flight.reschedule", "departs_at", #"{"flight_id": "F", "departsAt": "\#(time)"}"#),
            ("booking.record", "confirmed_at", #"{\#(request), \#(amounts), "confirmed_at": "\#(time)"}"#),
            ("tariff.set", "rules[0].sold_until", #"{"rules": [{"name": "a", "tax": 1, "sold_until": "\#(time)"}]}"#),
            (
                "tariff.set", "rules[0].departs_to",
                #"{"rules": [{"name": "a", "tax": 1, "departs_to": "\#(time.prefix(10))"}]}"#
            ),
        ]
        for (key, field, json) in commands {
            let found = problems(key, json)
            #expect(found.map(\.field) == [field] && found.first?.code == .outOfRange, "\(key): \(found)")
            #expect(found.first?.problem.contains("unset") == true)
        }
        #expect(try invalidRequest(["expires_at": #""\#(time)""#]).problems.map(\.field) == ["expires_at"])
    }

    @Test("real past times, filters and conditions stay valid")
    func pastTime() {
        #expect(problems("flight.schedule", #"{"flight_id": "F", "sale_ends_at": "1971-01-01T00:00:00Z"}"#) == [])
        #expect(problems("dead-letter.list", #"{"since": "1970-01-01T00:00:00Z"}"#) == [])
        let repair = #""remove": ["sale_ends_at"], "replaces": {"sale_ends_at": "0001-01-01T00:00:00Z"}"#
        #expect(problems("flight.schedule", #"{"flight_id": "F", \#(repair)}"#) == [])
    }

    @Test(
        "a refusal says what to change",
        arguments: [
            ("flight.schedule", #"{"flight_id": "F", "base_fare": "20800000"}"#, "without quotes"),
            ("flight.schedule", #"{"flight_id": "F", "force": "true"}"#, "without quotes"),
            ("flight.schedule", #"{"flight_id": "F", "seats": {"long": 9}}"#, "without the object around long"),
            ("flight.schedule", #"{"flight_id": "F", "tax": {"$numberLong": "9"}}"#, "around $numberLong"),
            ("flight.schedule", #"{"flight_id": "F", "xOrderId": "7"}"#, "exactly x_"),
            ("flight.schedule", #"{"flight_id": "F", "X-Order-Id": "7"}"#, "exactly x_"),
            ("flight.cancel", #"{"flight_id": "F", "move_to": {"$type": "L", "$values": ["G"]}}"#, "around $values"),
            ("trip.cancel", #"{"request_ids": {"$id": "2", "$values": ["a"]}}"#, "around $values"),
            ("booking.group", #"{"group_id": "g", "Requests": {"$type": "L", "$values": [{}]}}"#, "around $values"),
            ("booking.request", #"{"schema": {}, "payload": "{\"request_id\": \"a\"}"}"#, "payload contains fields"),
            ("booking.cancel", #"{"payload": {"after": {"requestId": "a"}}}"#, "payload contains fields"),
            ("flight.schedule", #"{"schema": {}, "payload": {"flight_id": "F"}}"#, "payload contains fields"),
        ])
    func remedy(key: String, json: String, remedy: String) {
        let text = problems(key, json).map { "\($0.field) \($0.problem)" }.joined(separator: "; ")
        #expect(text.contains(remedy), "\(text)")
    }

    @Test(
        "a remedy that would not help is not given", arguments: [#""nine""#, #""900""#, #"{"years": 9, "months": 2}"#])
    func noRemedy(age: String) throws {
        let problems = try invalidRequest(["passenger_age": age]).problems
        #expect(problems.map(\.problem) == ["must be an integer from 0 to 130"])
    }

    @Test("only a bounded amount of unknown names is compared with the fields")
    func boundedComparison() throws {
        let names = (10..<30).map { "\($0)" + String(repeating: "n", count: 62) } + ["emial"]
        let members = names.suffix(20).map { #""\#($0)": 1"# }.joined(separator: ", ")
        let found = problems("booking.change", #"{"request_id": "a", \#(members)}"#)
        #expect(found.count == 20)
        #expect(found.filter { $0.problem.contains("nearest") }.map(\.field) == [names[1], "emial"])
        let short = try invalidRequest(Dictionary(uniqueKeysWithValues: (0..<20).map { ("n\($0)", "1") })).problems
        #expect(short.count { $0.problem.contains("nearest") } == 5)
    }
}
