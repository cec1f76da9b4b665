import CarameloContract

/// Fuzzes the JSON parser and the contract's messages. The first byte of an input selects the type of message.
struct FuzzedJSON: FuzzedReader {
    /// Reads a body, and returns whether the body is valid.
    private typealias Decode = @Sendable ([UInt8]) -> Bool

    private static let replyTypes: [any (Codable & Sendable).Type] = [
        AlikeAnswer.self, AskAnswer.self, CommandReply.self, CustomerAnswer.self, ExchangeAnswer.self, Forecast.self,
        GroupAnswer.self, HoldAnswer.self, HolderList.self, OfferList.self, OpinionAnswer.self, PriceList.self,
        PublisherList.self, Quote.self, Report.self, Tariff.self, TariffPreview.self, TariffRevision.self,
    ]

    private static let types: [(prefix: String, decode: Decode)] =
        RouteTable.all.map { route in (route.key, { @Sendable in route.problems($0).isEmpty }) }
        + replyTypes.map { type in ("", { @Sendable in decodes(type, from: $0) }) }

    func samples() throws -> [[UInt8]] {
        try SampleFiles.messages().flatMap { name, body in
            Self.types.enumerated().filter { _, type in
                type.prefix.isEmpty ? name.contains("answer") && type.decode(body) : name.hasPrefix(type.prefix + ".")
            }.map { [UInt8($0.offset)] + body }
        }
    }

    func read(_ input: [UInt8]) throws {
        guard let first = input.first else { return }
        let body = Array(input.dropFirst())
        _ = Self.types[Int(first) % Self.types.count].decode(body)
        let object = try JSON.object(body)
        for name in object.names { object[name].map { visit($0.tree(depth: 8)) } }
        let draft = try JSON.Draft(body).body
        precondition((try? JSON.object(draft))?.names == object.names, "an unedited draft has other members")
    }

    private static func decodes<Message: Codable & Sendable>(_ type: Message.Type, from body: [UInt8]) -> Bool {
        (try? JSON.decode(type, from: body)).map { JSON.encode($0) } != nil
    }

    private func visit(_ tree: JSON.Tree) {
        switch tree {
        case .object(let members): for member in members { visit(member.value) }
        case .array(let elements): elements.forEach(visit)
        case .value(let value):
            _ = value.integer
            guard let text = value.string else { return }
            let written = try? JSON.object(JSON.encode(["text": text]))
            precondition(written?["text"]?.string == text, "a text changes when it is written and read")
        }
    }
}
