import CarameloAMQP
import CarameloClient
import CarameloContract
import CarameloSupport
import Foundation
import Testing

@Suite("The library follows Swift's conventions")
struct LibraryConventionTests {
    private static let folder = projectFile("Shared/AsyncAPI/examples")

    /// The type of each public message and reply, by the prefix of its example files.
    private static var types: [(name: String, type: Any.Type)] {
        func reply<Question: Answerable>(to _: Question.Type) -> Any.Type { Question.Reply.self }
        var types: [(name: String, type: Any.Type)] = [
            ("booking.request", BookingRequest.self), ("booking.group.answer", GroupAnswer.self),
            ("trip.exchange.answer", ExchangeAnswer.self),
        ]
        for route in RouteTable.all where !route.isInternal && route.type != LetterQuestion.self {
            types.append((route.key, route.type))
            if let question = route.type as? any Answerable.Type {
                types.append((route.key + ".answer", reply(to: question)))
            }
        }
        return types
    }

    @Test("every published example of a Codable type survives JSONEncoder and JSONDecoder")
    func foundationCoders() throws {
        let files = try FileManager.default.contentsOfDirectory(atPath: Self.folder.path)
        var checked = 0
        for (name, type) in Self.types {
            guard let type = type as? any Codable.Type else { continue }
            for file in files where file.split(separator: ".").dropLast(2).joined(separator: ".") == name {
                let data = try Data(contentsOf: Self.folder.appending(path: file))
                let isRefusal = try JSON.object(Array(data))["ok"]?.bool == false
                let codable: any Codable.Type = isRefusal ? CommandReply.self : type
                #expect(throws: Never.self, "\(file)") { try roundTrip(data, as: codable, file) }
                checked += 1
            }
        }
        #expect(checked > 80)
    }

    @Test("printing or dumping an address shows no password")
    func password() throws {
        let address = try AMQPAddress(url: "amqp://shop-7:s3cret@broker:5672/")
        var text = "\(address) \([address]) \(String(reflecting: address))"
        dump(address, to: &text)
        #expect(text.contains("shop-7") && !text.contains("s3cret"), "\(text)")
    }

    @Test("names are compared without the accents of any language")
    func names() {
        #expect(
            ["Gdańsk", "TROMSØ", "Łódź", "İzmir", "Šimon"].map(Text.folded) == [
                "gdansk", "tromso", "lodz", "izmir", "simon",
            ])
    }

    private func roundTrip<Value: Codable>(_ data: Data, as type: Value.Type, _ file: String) throws {
        let encoder = JSONEncoder()
        encoder.outputFormatting = .sortedKeys
        let value = try JSON.decode(type, from: Array(data))
        let stored = try encoder.encode(value)
        for source in [data, stored] {
            let copy = try JSONDecoder().decode(type, from: source)
            #expect(try encoder.encode(copy) == stored, "\(file)")
            let isUnchanged = if let value = value as? any Equatable { isEqual(value, copy) } else { true }
            #expect(isUnchanged, "\(file)")
        }
    }

    private func isEqual<Value: Equatable>(_ value: Value, _ other: Any) -> Bool { value == other as? Value }
}
