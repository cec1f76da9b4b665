import CarameloContract
import CarameloHTML

/// The fields of a query or a form, in their order.
package struct Form: Sendable, ExpressibleByDictionaryLiteral {
    package private(set) var fields: [(name: String, value: String)] = []

    /// Reads a query or a form (`application/x-www-form-urlencoded`). Percent signs that encode nothing stay as they
    /// are.
    package init(_ text: some StringProtocol) {
        for field in text.utf8.split(separator: UInt8(ascii: "&")) {
            let parts = field.split(separator: UInt8(ascii: "="), maxSplits: 1, omittingEmptySubsequences: false)
            fields.append((Self.decoded(parts[0]), parts.count > 1 ? Self.decoded(parts[1]) : ""))
        }
    }

    /// Fields with these values; those without a value are left out.
    package init(dictionaryLiteral fields: (String, String?)...) {
        for (name, value) in fields { if let value { self.fields.append((name, value)) } }
    }

    /// A field for each value, all of the same name.
    package init(_ name: String, _ values: [String]) { fields = values.map { (name, $0) } }

    /// Reads a form with files (`multipart/form-data`): each part becomes a field with its content as text.
    /// - Parameter type: the header `Content-Type`. The result is `nil` if it names another kind of form.
    init?(_ body: [UInt8], multipart type: String) {
        guard type.hasPrefix("multipart/form-data"), let mark = type.firstRange(of: "boundary=") else { return nil }
        let boundary = Array("--".utf8) + Array(type[mark.upperBound...].filter { $0 != "\"" }.utf8)
        let end = Array("\r\n\r\n".utf8)
        // The line breaks before and after a part belong to the boundaries.
        for part in (Array("\r\n".utf8) + body).split(separator: Array("\r\n".utf8) + boundary) {
            guard let gap = part.firstRange(of: end) else { continue }
            let head = String(decoding: part[..<gap.lowerBound], as: UTF8.self)
            guard let name = head.firstRange(of: " name=\"") else { continue }
            fields.append(
                (
                    String(head[name.upperBound...].prefix { $0 != "\"" }),
                    String(decoding: part[gap.upperBound...], as: UTF8.self)
                ))
        }
    }

    package static func + (left: Form, right: Form) -> Form {
        var form = left
        form.fields += right.fields
        return form
    }

    /// The value of a field; `nil` if it is missing or empty.
    package subscript(name: String) -> String? {
        fields.first { $0.name == name }.flatMap { $0.value.isEmpty ? nil : $0.value }
    }

    /// The other fields.
    package func without(_ name: String) -> Form {
        var form = self
        form.fields.removeAll { $0.name == name }
        return form
    }

    package func all(_ name: String) -> [String] { fields.filter { $0.name == name }.map(\.value) }

    /// The address of a page, with these fields as its query.
    package func link(_ path: String) -> String {
        let query = fields.map { "\($0.name.percentEncoded)=\($0.value.percentEncoded)" }.joined(separator: "&")
        return query.isEmpty ? path : "\(path)?\(query)"
    }

    /// These fields for another form, where people don't see them.
    package var hiddenFields: HTML { HTML(fields.map { hidden($0.name, $0.value) }) }

    private static func decoded(_ text: some Collection<UInt8>) -> String {
        let text = text.map { $0 == UInt8(ascii: "+") ? UInt8(ascii: " ") : $0 }
        let parts = text.split(separator: UInt8(ascii: "%"), omittingEmptySubsequences: false)
        var bytes = Array(parts[0])
        for part in parts.dropFirst() {
            if part.count >= 2, let byte = Hex.bytes(part.prefix(2))?.first {
                bytes += [byte] + part.dropFirst(2)
            } else {
                bytes += [UInt8(ascii: "%")] + part
            }
        }
        return String(decoding: bytes, as: UTF8.self)
    }
}
