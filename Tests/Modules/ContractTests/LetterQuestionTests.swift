import Testing

@testable import CarameloContract

@Suite struct LetterQuestionTests {
    @Test func roundTrips() throws {
        var question = LetterQuestion()
        question.selection.ids = ["9abe5317cd6b4fa1"]
        question.selection.queue = "stats.settled"
        question.selection.since = Timestamp("2026-11-21T10:00:00Z")
        question.selection.status = .discarded
        question.by = "Ana"
        question.pace = .all
        question.rate = 50
        question.dryRun = true
        question.change.unpack = true
        question.change.program = ".a = 1"
        question.change.rename = ["id": "request_id"]
        question.change.remove = ["a", "b"]
        question.change.set = ["c": "1", "d": ""]
        #expect(try LetterQuestion.read(JSON.encode(question)) == question)
        #expect(try LetterQuestion.read(Array("{}".utf8)) == LetterQuestion())
    }

    @Test(
        arguments: [
            (#"{"ids": ["x"]}"#, "ids"), (#"{"status": "lost"}"#, "status"), (#"{"limit": 0}"#, "limit"),
            (#"{"by": ""}"#, "by"), (#"{"rate": 0}"#, "rate"), (#"{"pace": "slow"}"#, "pace"), (#"{"id": "1"}"#, "id"),
            (#"{"since": "now"}"#, "since"), (#"{"after": -1}"#, "after"),
            (#"{"set": {"a": 1}}"#, "set"), (#"{"remove": "a"}"#, "remove"), (#"{"rename": ["a"]}"#, "rename"),
        ])
    func invalidFieldsAreReported(body: String, field: String) {
        do throws(CommandError) {
            _ = try LetterQuestion.read(Array(body.utf8))
            Issue.record("it was read")
        } catch {
            guard case .invalid(let problems) = error else {
                Issue.record("\(error)")
                return
            }
            #expect(problems.map(\.field) == [field])
        }
    }

    @Test(arguments: [("", ""), ("f", "Zg=="), ("fo", "Zm8="), ("foo", "Zm9v"), ("foobar", "Zm9vYmFy")])
    func base64MatchesRFC4648(text: String, encoded: String) {
        #expect(Base64.encode(Array(text.utf8)) == encoded)
        #expect(Base64.decode(encoded) == Array(text.utf8))
    }

    @Test(arguments: ["Zg", "Zg=", "Z===", "Zm9v!A=="])
    func invalidBase64IsRefused(text: String) { #expect(Base64.decode(text) == nil) }

    @Test func bodyIsPrettyPrinted() {
        let body = Array(#"{"a":[],"b":{},"c":[1,{"d":"x,{\"y"}]}"#.utf8)
        let lines = [
            "{", #"  "a": [],"#, #"  "b": {},"#, #"  "c": ["#, "    1,", "    {", #"      "d": "x,{\"y""#, "    }",
            "  ]", "}",
        ]
        #expect(JSON.readable(body) == lines.joined(separator: "\n"))
        #expect(JSON.readable([0xEF, 0xBB, 0xBF] + body) == lines.joined(separator: "\n"))
        #expect(JSON.readable(Array("[1]".utf8)) == nil)
    }

    @Test func bodyIsValidatedByItsRoutingKey() {
        let body = Array(#"{"request_id": "r 1"}"#.utf8)
        #expect(BodyCheck.problems(of: body, routingKey: "booking.request").map(\.field) == ["request_id"])
        #expect(BodyCheck.problems(of: body, routingKey: "somebody.elses").isEmpty)
        #expect(BodyCheck.problems(of: [0xff], routingKey: "somebody.elses").map(\.field) == ["body"])
        #expect(BodyCheck.problems(of: Array("{}".utf8), routingKey: "booking.confirmed").count == 1)
    }
}
