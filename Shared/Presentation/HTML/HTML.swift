import CarameloContract
import CarameloLanguages

/// A fragment of an HTML page.
///
/// Texts and attribute values are always escaped, and element names, attribute names and style sheets must be
/// literals. Untrusted input therefore cannot become markup.
package struct HTML: Sendable {
    /// The HTML source, ready to be sent.
    package private(set) var markup = ""

    /// Escapes a text. Invisible characters, and characters that change the writing direction, are replaced.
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

    /// A multi-line input field that contains exactly this text.
    package static func textarea(_ attributes: KeyValuePairs<StaticString, String?>, _ text: String) -> HTML {
        var content = HTML()
        // Browsers ignore a line break that directly follows the start tag.
        content.markup = "\n" + text.asHTML
        return HTML(tag: "textarea", attributes, content: content)
    }

    /// A `style` element with these style sheets. CSS cannot be escaped, so only literals are accepted.
    package static func style(_ sheets: [StaticString]) -> HTML {
        var content = HTML()
        content.markup = sheets.map { "\($0)" }.joined(separator: "\n")
        return HTML(tag: "style", [:], content: content)
    }
}

/// An element with its attributes and its content. Attributes that are `nil` are omitted.
package func tag(
    _ name: StaticString, _ attributes: KeyValuePairs<StaticString, String?> = [:],
    @HTMLBuilder _ content: () -> HTML
) -> HTML {
    HTML(tag: name, attributes, content: content())
}

/// A void element, such as `input`, which has neither content nor an end tag.
package func tag(_ name: StaticString, _ attributes: KeyValuePairs<StaticString, String?>) -> HTML {
    HTML(tag: name, attributes, content: nil)
}

/// The result builder that joins texts and elements into an ``HTML`` fragment.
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
