import CarameloContract
import Testing

@Suite("Edits of dead letters' bodies")
struct BodyChangeTests {
    private func changed(_ text: String, _ key: String = "somebody.elses", _ set: (inout BodyChange) -> Void) throws
        -> String
    {
        var change = BodyChange()
        set(&change)
        return String(decoding: try change.withFields(body(text), routingKey: key), as: UTF8.self)
    }

    @Test("setting one field keeps the bytes of the other fields")
    func set() throws {
        func set(_ name: String, _ value: String) throws -> String {
            try changed(#"{ "a": 1.0, "b":"\u0041", "c" : [1, {"d":2}] }"#) { $0.set = [name: value] }
        }
        #expect(try set("b", "9") == #"{"a":1.0,"b":9,"c":[1, {"d":2}]}"#)
        #expect(try set("b", "text") == #"{"a":1.0,"b":"text","c":[1, {"d":2}]}"#)
        #expect(try set("e", #"{"f":null}"#) == #"{"a":1.0,"b":"\u0041","c":[1, {"d":2}],"e":{"f":null}}"#)
        #expect(try set("a", #"1,"x":2"#) == #"{"a":"1,\"x\":2","b":"\u0041","c":[1, {"d":2}]}"#)
    }

    @Test("fields are renamed and removed, also where a name occurs twice")
    func renamed() throws {
        let text = "\u{FEFF}" + #"{"a":1,"b":2,"a":3,"c":4}"#
        #expect(try changed(text) { $0.rename = ["a": "x"] } == #"{"x":3,"b":2,"c":4}"#)
        #expect(try changed(text) { $0.rename = ["b": "c"] } == #"{"a":1,"c":2,"a":3}"#)
        #expect(try changed(text) { $0.rename = ["none": "c", "c": "c"] } == #"{"a":1,"b":2,"a":3,"c":4}"#)
        #expect(try changed(text) { $0.remove = ["a", "none"] } == #"{"b":2,"c":4}"#)
        #expect(throws: Unreadable.self) { try changed("[1]") { $0.remove = ["a"] } }
    }

    @Test("a number is set as a string if the field requires a string")
    func texts() throws {
        let request =
            #"{"request_id":5,"passenger_name":"Sara","passenger_age":2,"email":"s@example.com","destination":"Cali"}"#
        func set(_ values: [String: String]) throws -> String {
            try changed(request, "booking.request") { $0.set = values }
        }
        #expect(try set(["request_id": "20260417"]).contains(#""request_id":"20260417""#))
        #expect(try set(["request_id": "7", "passenger_age": "9"]).contains(#""passenger_age":9"#))
        #expect(try set(["request_id": "7", "flight_id": "9301"]).contains(#""flight_id":"9301""#))
        #expect(try set(["request_id": "7", "has_pet": "true"]).contains(#""has_pet":true"#))
        // A value stays JSON if a string would be invalid too, and `null` never becomes a string.
        #expect(try set(["request_id": "7", "passenger_age": "900"]).contains(#""passenger_age":900"#))
        #expect(try set(["request_id": "7", "passenger_name": "null"]).contains(#""passenger_name":null"#))
        // Validating an event reports only its first invalid field, but both fields must be fixed.
        let event = json(
            CandyAccounted(
                requestID: "r", bookingNumber: 1, destination: "Cali", count: 3, cost: 9,
                confirmedAt: Timestamp(milliseconds: 0)))
        let fixed = try changed(event, "candy.accounted") { $0.set = ["request_id": "7", "event_id": "8"] }
        #expect(fixed.contains(#""event_id":"8""#) && fixed.contains(#""request_id":"7""#), "\(fixed)")
    }
}

@Suite("Envelopes and encodings of senders")
struct PackagingTests {
    private let request = #"{"request_id":"r-1","destination":"Bogotá"}"#

    private func layers(_ bytes: [UInt8]) -> (kinds: [Packaging], body: [UInt8]) {
        var kinds: [Packaging] = []
        var bytes: [UInt8] = bytes
        while let layer = Packaging.layer(of: bytes), let contents = layer.contents {
            kinds.append(layer.kind)
            bytes = contents
        }
        return (kinds, bytes)
    }

    private func text(_ text: String) -> String { String(json([text]).dropFirst().dropLast()) }

    @Test("known envelopes and encodings are detected and removed")
    func known() {
        let wide = request.utf16.flatMap { [UInt8(truncatingIfNeeded: $0), UInt8($0 >> 8)] }
        let high = request.utf16.flatMap { [UInt8($0 >> 8), UInt8(truncatingIfNeeded: $0)] }
        let cases: [([UInt8], [Packaging])] = [
            (body(text(request)), [.text]), (body(text(text(request)) + "\n"), [.text, .text]),
            ([0xFF, 0xFE] + wide, [.utf16]), (wide, [.utf16]), ([0xFE, 0xFF] + high, [.utf16]),
            (request.unicodeScalars.map { UInt8($0.value) }, [.windows1252]),
            (body(Base64.encode(body(request))), [.base64]), (body(text(Base64.encode(body(request)))), [.base64]),
            (body(#"{"messageId":"1","messageType":["urn:message:X"],"message":\#(request)}"#), [.massTransit]),
            (body(#"{"specversion":"1.0","type":"t","source":"s","id":"1","data":\#(request)}"#), [.cloudEvents]),
            (
                body(#"{"specversion":"1.0","type":"t","data_base64":"\#(Base64.encode(body(request)))"}"#),
                [.cloudEvents]
            ),
            (body(#"[[],\#(request),{"callbacks":null,"errbacks":null,"chain":null,"chord":null}]"#), [.celery]),
            (body(#"[[\#(request)],{},{"callbacks":null}]"#), [.celery]),
            (body(#"{"id":"1","task":"book","args":[],"kwargs":\#(request)}"#), [.celery]),
        ]
        for (bytes, kinds) in cases {
            let found = layers(bytes)
            #expect(found.kinds == kinds && found.body == body(request), "\(kinds) \(found)")
        }
        let names = layers(body(#"{"requestId":"1","HasPet":true,"passenger-name":"A","flightID":"x","email":"e"}"#))
        #expect(names.kinds == [.names])
        #expect(
            String(decoding: names.body, as: UTF8.self)
                == #"{"request_id":"1","has_pet":true,"passenger_name":"A","flight_id":"x","email":"e"}"#)
    }

    @Test(
        "other bodies have no packaging",
        arguments: [
            #"{"request_id":"r-1"}"#, #"{"message":{"a":1}}"#, #"{"orderId":1}"#, "no JSON", "", "[]", "[1,2,3]",
            "12345678",
            #""text""#, "x^", #"{"requestId":1,"request_id":2}"#, #"{"specversion":"1.0"}"#,
        ])
    func unknown(text: String) { #expect(Packaging.of(body(text)) == nil) }

    @Test("the error for an unreadable body names its packaging")
    func reasons() {
        func detail(_ bytes: [UInt8]) -> String {
            do {
                _ = try ReceivedRequest(body: bytes)
                return ""
            } catch { return error.detail }
        }
        #expect(detail([0x1F, 0x8B, 8, 0]) == "the body is not valid UTF-8: it is compressed with gzip")
        #expect(detail([0x78, 0x9C, 0xFF]) == "the body is not valid UTF-8: it is compressed with deflate")
        #expect(detail([0xFF, 0xFF]) == "the body is not valid UTF-8")
        #expect(
            detail(body(text(request)))
                == "at byte 0: expected a JSON object; the body is JSON within a JSON text: it was encoded twice")
        #expect(
            detail(body(#"{"messageType":[],"message":{}}"#))
                == "request_id is missing; the body is in MassTransit's envelope")
        #expect(detail(body("{}")) == "request_id is missing")
    }
}
