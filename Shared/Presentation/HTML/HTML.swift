import CarameloContract
import CarameloLanguages

/// A piece of a page.
///
/// Only ``init(text:)`` and ``tag(_:_:_:)`` make one, and both escape. So untrusted input can't become markup.
package struct HTML: Sendable {
    /// As it is sent.
    package private(set) var markup = ""

    /// A text. Characters that can't be seen, or that change the direction of writing, are replaced.
    package init(text: String) {
        let lines = text.unicodeScalars.split(omittingEmptySubsequences: false) { $0 == "\n" }
        let visible = lines.map { String($0).replacing("\t", with: "    ").printable }.joined(separator: "\n")
        markup = visible.asHTML
    }

    package init(_ pieces: [HTML] = []) { markup = pieces.map(\.markup).joined() }

    package init(@HTMLBuilder _ content: () -> HTML) { self = content() }

    fileprivate init(tag: StaticString, _ attributes: KeyValuePairs<StaticString, String?>, content: HTML?) {
        markup = "<\(tag)"
        for (name, value) in attributes {
            guard let value else { continue }
            markup += value.isEmpty ? " \(name)" : " \(name)=\"\(value.asHTML)\""
        }
        markup += ">"
        if let content { markup += content.markup + "</\(tag)>" }
    }

    /// A field of several lines, which contains exactly this text.
    package static func textarea(_ attributes: KeyValuePairs<StaticString, String?>, _ text: String) -> HTML {
        var content = HTML()
        // Browsers leave out the first line break.
        content.markup = "\n" + text.asHTML
        return HTML(tag: "textarea", attributes, content: content)
    }
}

/// An element with its attributes and its content. Attributes that are `nil` are left out.
package func tag(
    _ name: StaticString, _ attributes: KeyValuePairs<StaticString, String?> = [:],
    @HTMLBuilder _ content: () -> HTML
) -> HTML {
    HTML(tag: name, attributes, content: content())
}

/// An element without content and end tag, such as `input`.
package func tag(_ name: StaticString, _ attributes: KeyValuePairs<StaticString, String?>) -> HTML {
    HTML(tag: name, attributes, content: nil)
}

/// Builds a page of texts and elements.
@resultBuilder
package enum HTMLBuilder {
    package static func buildExpression(_ text: String) -> HTML { HTML(text: text) }
    package static func buildExpression(_ piece: HTML) -> HTML { piece }
    package static func buildBlock(_ pieces: HTML...) -> HTML { HTML(pieces) }
    package static func buildOptional(_ piece: HTML?) -> HTML { piece ?? HTML() }
    package static func buildEither(first piece: HTML) -> HTML { piece }
    package static func buildEither(second piece: HTML) -> HTML { piece }
    package static func buildArray(_ pieces: [HTML]) -> HTML { HTML(pieces) }
}
