import Testing

@testable import CarameloAMQP

@Suite("Text properties")
struct FittingTests {
    @Test("are shortened to 255 bytes, between two code points")
    func long() {
        var message = AMQPMessage()
        message.messageID = String(repeating: "é", count: 5_000)
        message.fitProperties()
        #expect(message.messageID == String(repeating: "é", count: 127))
    }

    @Test("are not shortened if they arrived as 255 bytes of invalid UTF-8")
    func invalid() {
        let id = [UInt8](repeating: 0xFF, count: 255).withUnsafeBytes(WireText.text)
        var message = AMQPMessage()
        message.correlationID = id
        message.fitProperties()
        #expect(message.correlationID == id)
    }
}
