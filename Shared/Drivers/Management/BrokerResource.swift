import CarameloContract

/// A JSON object of the management API, such as a queue or a user. Fields are read by the API's names, and may be
/// missing: a queue has no statistics in its first seconds, or while it is down.
package struct BrokerResource: Sendable {
    package let json: JSON.Object

    package init(_ json: JSON.Object) { self.json = json }

    package func text(_ name: String) -> String { json[name]?.string ?? "" }
    package func texts(_ name: String) -> [String] { json[name]?.array?.compactMap(\.string) ?? [] }
    package func number(_ name: String) -> Int? { json[name]?.integer.map(Int.init) }
    package func isTrue(_ name: String) -> Bool { json[name]?.bool == true }

    /// The members of a nested object, as strings; `nil` if the field is missing. The API may send an empty object as
    /// an empty list.
    package func table(_ name: String) -> [String: String]? {
        guard let value = json[name] else { return nil }
        let object = value.object
        return .init((object?.names ?? []).map { ($0, object?[$0]?.stringValue ?? "") }) { $1 }
    }

    package var name: String { text("name") }
    package var type: String { text("type") }
    package var arguments: [String: String] { table("arguments") ?? [:] }
    package var policy: String? { json["policy"]?.string }

    /// Whether a queue or exchange is durable, and neither auto-delete, exclusive nor internal.
    package var isPlain: Bool {
        isTrue("durable") && !isTrue("auto_delete") && !isTrue("exclusive") && !isTrue("internal")
    }

    // The fields of a binding.
    package var source: String { text("source") }
    package var destination: String { text("destination") }
    package var routingKey: String { text("routing_key") }
    package var isToExchange: Bool { text("destination_type") == "exchange" }
}

extension JSON.Value {
    fileprivate var stringValue: String { string ?? integer.map(String.init) ?? bool.map(String.init) ?? "…" }
}
