import CarameloHTML

// A text that a visitor has typed may name a passenger. Proxies log URLs, and no erasure reaches their logs, so such a
// text travels only in the body of a request. Every page can therefore also be read with `POST PATH?search=1`, whose
// body then takes the place of the query.

extension Form {
    /// The fields that hold a typed text. Links from other applications may still have them in the query.
    private static let typedFields = ["contains", "question", "text"]
    /// The query parameter that marks a POST request as a search, which changes nothing.
    static let searchParameter = "search"

    var hasTypedText: Bool { Self.typedFields.contains { self[$0] != nil } }

    /// The query that the body of a search stands for. A button or the login form submits it in a single field.
    var searchQuery: Form { all("query").first.map { Form($0) } ?? without("token") }
}

/// The URL to which a search form posts its fields, in order to read the page at `path`.
package func searchAction(_ path: String) -> String { "\(path)?\(Form.searchParameter)=1" }

/// A link to a page with these query fields, or a button that posts them if they contain a typed text.
/// - Parameter role: makes the link look like a button.
package func pageLink(_ text: String, _ path: String, _ query: Form, _ role: ButtonRole? = nil) -> HTML {
    guard query.hasTypedText else {
        return role.map { linkButton(text, query.link(path), $0) } ?? link(text, query.link(path))
    }
    return searchButton(text, searchAction(path), query, style: role?.rawValue ?? "link")
}

/// The button belongs to the page's ``RequestContext/searchTarget``, so it may stand in a paragraph or another form.
func searchButton(_ text: String, _ action: String, _ query: Form, style: String, language: String? = nil) -> HTML {
    tag(
        "button",
        [
            "class": style, "form": "search-target", "formaction": action, "name": "query", "value": query.encoded,
            "lang": language,
        ]
    ) { text }
}

extension RequestContext {
    /// The empty form that search buttons submit. On the result of a search, it tells `search.js` how to repeat it.
    var searchTarget: HTML {
        let isRepeatable = isSearch && visitor.hasCredential
        return tag(
            "form",
            [
                "id": "search-target", "method": "post", "hidden": "",
                "data-query": isRepeatable ? query.encoded : nil,
            ]
        ) { "" }
    }
}
