import CarameloContract
import CarameloEncodings
import CarameloHTML

/// The fields of a URL's query or of a submitted form, in order.
package struct Form: Sendable, ExpressibleByDictionaryLiteral {
    package private(set) var fields: [(name: String, value: String)] = []

    /// Parses a query or a form (`application/x-www-form-urlencoded`). A percent sign that begins no valid escape is
    /// kept.
    package init(_ text: some StringProtocol) {
        for field in text.utf8.split(separator: UInt8(ascii: "&")) {
            let parts = field.split(separator: UInt8(ascii: "="), maxSplits: 1, omittingEmptySubsequences: false)
            fields.append((Self.decoded(parts[0]), parts.count > 1 ? Self.decoded(parts[1]) : ""))
        }
    }

    /// Creates a form with these fields. Fields whose value is nil are left out.
    package init(dictionaryLiteral fields: (String, String?)...) {
        for (name, value) in fields { if let value { self.fields.append((name, value)) } }
    }

    /// Creates a form with a field of the same name for each value.
    package init(_ name: String, _ values: [String]) { fields = values.map { (name, $0) } }

    /// Parses a form with files (`multipart/form-data`). Each part becomes a field with its content as text.
    /// - Parameter type: the `Content-Type` header. The result is `nil` if the header names another kind of form.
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

    /// The form without the fields of this name.
    package func without(_ name: String) -> Form {
        var form = self
        form.fields.removeAll { $0.name == name }
        return form
    }

    package func all(_ name: String) -> [String] { fields.filter { $0.name == name }.map(\.value) }

    /// The URL of a page, with these fields as its query.
    package func link(_ path: String) -> String { fields.isEmpty ? path : "\(path)?\(encoded)" }

    /// These fields as the query of a URL.
    var encoded: String { fields.map { "\($0.name.percentEncoded)=\($0.value.percentEncoded)" }.joined(separator: "&") }

    /// These fields as hidden inputs, to be included in another form.
    package var hiddenFields: HTML { HTML(fields.map { hidden($0.name, $0.value) }) }

    private static func decoded(_ text: some Collection<UInt8>) -> String {
        String(decoding: Percent.decode(text, isForm: true), as: UTF8.self)
    }
}
