import CarameloContract
import CarameloSupport
import Testing

@testable import CarameloRuntime

/// The bodies are those that kombu and Celery 5.7, Qpid Proton 0.37 and PHP 8.2 have sent through RabbitMQ 3.10.
@Suite("What client libraries send by default")
struct ClientLibraryTests {
    private let routes = RouteTable.routes
    private let passenger = """
        "passenger_name": "Ana P\\u00e9rez", "passenger_age": 34, "email": "ana@example.com", "destination": "Cali"
        """
    private let uuid = #"{"__type__": "uuid", "__value__": {"hex": "3f0c1c5e8a414d0b9c772b6f5a1e0001"}}"#
    private let embed = #"{"callbacks": null, "errbacks": null, "chain": null, "chord": null}"#

    @Test("kombu's typed values are read as plain texts and numbers")
    func kombu() throws {
        let time = #"{"__type__": "datetime", "__value__": "2100-01-02T03:04:05.678000+00:00"}"#
        let request = try routes.bookingRequest.received(
            #"{"request_id": \#(uuid), \#(passenger), "expires_at": \#(time)}"#)
        #expect(request.message.valid?.requestID == "3f0c1c5e-8a41-4d0b-9c77-2b6f5a1e0001")
        #expect(request.message.valid?.expiresAt == Timestamp("2100-01-02T03:04:05.678Z"))
        let days = """
            {"from": {"__type__": "date", "__value__": "2026-01-01"}, \
            "to": {"__type__": "date", "__value__": "2026-01-02"}}
            """
        #expect(try routes.queryReport.received(days).message.to == Day("2026-01-02"))
        let fare = #"{"__type__": "decimal", "__value__": "41000000.00"}"#
        let set = #"{"destination": "Nuqu\u00ed", "base_fare": \#(fare), "tax": 1, "pet_tax": 2}"#
        #expect(try routes.destinationSet.received(set).message.baseFare == 41_000_000)
    }

    @Test("a time without an offset is malformed, also as a typed value")
    func naiveTime() throws {
        let time = #"{"__type__": "datetime", "__value__": "2100-01-02T00:00:00"}"#
        let request = try routes.bookingRequest.received(
            #"{"request_id": "naive", \#(passenger), "expires_at": \#(time)}"#)
        #expect(request.message.problems.map(\.code) == [.malformed])
    }

    @Test("a Celery task is unpacked to its arguments")
    func celery() throws {
        let request = #"{"request_id": \#(uuid), \#(passenger)}"#
        let firstProtocol = """
            {"task": "book", "id": "ab08d65b-f27a-49b9-be7b-500d16953085", "args": [], "kwargs": \(request), \
            "group": null, "group_index": null, "retries": 0, "eta": null, "expires": null, "utc": true, \
            "callbacks": null, "errbacks": null, "timelimit": [null, null], "taskset": null, "chord": null}
            """
        for task in ["[[], \(request), \(embed)]", "[[\(request)], {}, \(embed)]", firstProtocol] {
            let received = try routes.bookingRequest.received(task)
            #expect(received.message.valid?.passengerName == "Ana Pérez")
        }
        #expect(try routes.queryDestinations.received("[[], {}, \(embed)]").message == DestinationsQuery())
    }

    @Test("an AMQP 1.0 text or binary value is unpacked to its contents")
    func proton() throws {
        let note = String(repeating: "x", count: 200)
        let bodies: [(head: [UInt8], text: String)] = [
            ([0x00, 0x53, 0x77, 0xA1, 0x89], #"{"request_id": "proton-text", \#(passenger)}"#),
            ([0x00, 0x53, 0x77, 0xA0, 0x8A], #"{"request_id": "proton-bytes", \#(passenger)}"#),
            (
                [0x00, 0x53, 0x77, 0xB1, 0x00, 0x00, 0x01, 0x5D],
                #"{"request_id": "proton-long", \#(passenger), "x_nb": "\#(note)"}"#
            ),
        ]
        for (head, text) in bodies {
            let body = head + Array(text.utf8)
            #expect(try routes.bookingRequest.received(body).message.valid?.passengerName == "Ana Pérez")
            #expect(try Unpacking.unpack(body) == Array(text.utf8))
            #expect(routes.bookingRequest.refusal(Array(body.dropLast()))?.deadLetterReason == "not_utf8")
        }
    }

    @Test("any other AMQP 1.0 value is refused with an error that names it")
    func protonMap() throws {
        let start: [UInt8] = [0x00, 0x53, 0x77, 0xD1, 0x00, 0x00, 0x00, 0x74, 0x00, 0x00, 0x00, 0x0A, 0xA1, 0x0A]
        let disposition = try #require(routes.bookingRequest.refusal(start + Array("request_id".utf8)))
        #expect(try disposition.answer(as: CommandReply.self).detail?.contains("is a value of AMQP 1.0") == true)
    }

    @Test("PHP's empty array is accepted as a query without fields, but not as a command")
    func php() throws {
        #expect(try routes.queryReport.received("[]").message.isUnfiltered)
        #expect(routes.bookingCancel.refusal(Array("[]".utf8))?.deadLetterReason == "not_json_object")
        #expect(routes.queryReport.refusal(Array("[1]".utf8)) != nil)
    }
}
