import CarameloAMQP
import CarameloContract
import CarameloRuntime
import CarameloSupport
import Testing

@Suite("The id that identifies a repeated message")
struct MessageIdentityTests {
    private func event(id: String = "1", source: String = "shop", time: Int = 0) -> String {
        #"{"specversion": "1.0", "type": "t", "source": "\#(source)", "id": "\#(id)", "time": "\#(time)", "data": {}}"#
    }

    /// The message id with which the inbox stores a command.
    private func storedID(_ json: String, id: String? = nil, headers: [String: AMQPValue] = [:]) -> String? {
        var sample = SampleMessage("booking.change", json)
        sample.message.messageID = id
        sample.message.headers = headers
        return StoredMessage(sample.delivery(from: QueueName.intakeChanges)).delivery(id: 1).message.messageID
    }

    @Test(arguments: [
        "", "00000000-0000-0000-0000-000000000000", "00000000000000000000000000000000",
        "{00000000-0000-0000-0000-000000000000}", "urn:uuid:00000000-0000-0000-0000-000000000000",
    ])
    func unsetIDIdentifiesNothing(id: String) {
        #expect(storedID("{}", id: id) != storedID("{}", id: id))
        #expect(storedID(event(id: id)) != storedID(event(id: id)))
        #expect(storedID(event(), id: id) == storedID(event()))
    }

    @Test(arguments: ["0", "00000000-0000-0000-0000-000000000001"]) func ownIDIsKept(id: String) {
        #expect(storedID(event(), id: id) == id)
    }

    @Test func cloudEventIsIdentifiedBySourceAndID() {
        let id = storedID(event())
        #expect(storedID(event(time: 1)) == id)
        #expect(storedID(String(decoding: JSON.encode([event()]).dropFirst().dropLast(), as: UTF8.self)) == id)
        #expect(storedID("{}", headers: ["cloudEvents:id": .text("1"), "cloudEvents:source": .text("shop")]) == id)
        #expect(storedID(event(id: "2")) != id && storedID(event(source: "other")) != id)
    }
}
