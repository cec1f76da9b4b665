import Testing

@testable import CarameloAMQP

@Suite("AMQP strings")
struct WireTextTests {
    @Test(
        "are sent as the bytes that were received, even if these are invalid UTF-8",
        arguments: [
            Array("plain".utf8), Array("San Andrés 日本 😀 \u{10FFFF}".utf8), [0xff], Array(repeating: 0xff, count: 255),
            [0x61, 0xc3], [0xc3, 0x28, 0x61], [0xe2, 0x82], [0xf0, 0x9f, 0x98], [0xed, 0xa0, 0x80],
            [0xf4, 0x90, 0x80, 0x80],
            Array(0...255), [],
        ])
    func same(_ bytes: [UInt8]) {
        let text = unsafe bytes.withUnsafeBytes { unsafe WireText.text($0) }
        #expect(WireText.bytes(text) ?? Array(text.utf8) == bytes)
    }

    @Test("keep valid UTF-8, and escape invalid bytes as private-use code points")
    func text() {
        let bytes = Array("a\u{301} 😀".utf8) + [0xfe]
        #expect(unsafe bytes.withUnsafeBytes { unsafe WireText.text($0) } == "a\u{301} 😀\u{10FFFE}")
    }

    @Test("count with their size on the wire, so that a header that fits is kept")
    func sizeOnTheWire() {
        func text(_ count: Int) -> String {
            unsafe [UInt8](repeating: 0xff, count: count).withUnsafeBytes { unsafe WireText.text($0) }
        }
        var message = AMQPMessage()
        message.headers = [text(10): .text(text(40_000))]
        #expect(message.headers.encodedSize == 1 + 10 + 5 + 40_000)
        #expect(message.shedHeaders { _ in false }.isEmpty)
    }
}
