import CarameloContract
import Testing

@Suite("Bundles of events")
struct BundleTests {
    private func part(_ body: String) -> Bundle.Part {
        Bundle.Part(
            messageID: #"id "1""#, correlationID: nil, traceparent: nil, tracestate: "a=b", body: Array(body.utf8))
    }

    @Test("return each event unchanged, whatever its strings contain")
    func roundTrip() throws {
        let parts = [
            #"{}"#, #"{"a": "} ] \" \\"}"#, #"{"b": {"c": [{"d": "\\\"{"}, [], {}]}}"#,
            #"{"é": "\u007b", "n": -1.5e3}"#,
        ].map(part)
        let bodies = Bundle.encode(parts)
        #expect(bodies.count == 1)
        #expect(Bundle.parts(of: try #require(bodies.first)) == parts)
    }

    @Test("return a malformed event without affecting the other events")
    func badEvent() {
        let body = #"{"events": [{"body": {"a": 1}}, {"body": {"a" 1}}, {"body": {"a": 3}}]}"#
        let events = Bundle.parts(of: Array(body.utf8))?.map { String(decoding: $0.body, as: UTF8.self) }
        #expect(events == [#"{"a": 1}"#, #"{"a" 1}"#, #"{"a": 3}"#])
    }

    @Test(
        "are distinguished from other messages",
        arguments: [
            "", "{}", "[]", #"{"events": []}"#, #"{"events": [{"body": 1}]}"#, #"{"events": [{"body": {"a": "}"#,
            #"{"events": [{"body": {"a": "\"#, #"{"events": [{"body": {}}], "more": 1}"#,
        ])
    func others(_ body: String) {
        #expect(Bundle.parts(of: Array(body.utf8)) == nil)
    }
}
