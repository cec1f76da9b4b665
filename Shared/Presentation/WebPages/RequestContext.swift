import CarameloContract
import CarameloHTML
import CarameloLanguages
import CarameloRuntime

/// An HTTP request for a page, with its visitor, language and form, and the methods that build the response.
package struct RequestContext: Sendable {
    private let site: WebSite
    /// The path segment that matches `:id` in the route, such as the id of a dead letter.
    package let id: String
    /// The fields of the URL's query, or of the body of a search.
    package internal(set) var query: Form
    var isSearch = false
    package internal(set) var form = Form("")
    package internal(set) var visitor = Visitor()
    /// The client's address, taking trusted proxies into account.
    let address: String
    /// Whether the browser has connected over TLS, according to the proxy.
    let isSecure: Bool
    /// Whether the request names this machine as its host, and shows no sign of a proxy.
    let isLocal: Bool
    package let language: Language
    /// The currency of the page's amounts. A site that shows amounts sets it before rendering the page.
    package var currency = Currency.cop
    /// The language that this request selects with the parameter `lang`. It is then stored in a cookie.
    let chosenLanguage: Language?
    package let path: String
    private let newIdempotencyKey = MessageID.random()

    init(_ site: WebSite, _ request: Request, id: String) {
        self.site = site
        self.id = id
        query = Form(request.query)
        address = site.authenticator.address(of: request)
        isSecure = request.header("x-forwarded-proto") == "https"
        isLocal = Authenticator.isLocalRequest(request)
        path = request.path
        let known = site.languages.count > 1 ? site.languages : []
        let chosen = query["lang"].flatMap(Language.init(rawValue:)).flatMap { known.contains($0) ? $0 : nil }
        let remembered = request.cookie(Language.cookie).flatMap(Language.init(rawValue:))
        chosenLanguage = chosen
        language =
            chosen ?? remembered.flatMap { known.contains($0) ? $0 : nil }
            ?? Language.preferred(in: request.header("accept-language") ?? "", of: known) ?? site.languages[0]
    }

    /// The author of a change: the person who is logged in, or the name that a program gives in the field `by`.
    package var author: String? { visitor.name ?? form["by"] }

    /// The form's idempotency key, which lets a form take effect only once, however often it is submitted.
    package var action: String { form["action"] ?? newIdempotencyKey }

    /// A text in the visitor's language.
    package func localized(_ english: String, _ spanish: String) -> String {
        LocalizedText(english, spanish)(in: language)
    }

    // MARK: Responses

    /// Renders a complete page with the site's header and menu.
    /// - Parameters:
    ///   - refresh: the seconds after which a browser without JavaScript reloads the page.
    ///   - content: the content below the menu.
    package func page(
        _ title: String, _ status: Response.Status = .ok, refresh: Int? = nil, @HTMLBuilder _ content: () -> HTML
    ) -> Response {
        let html = tag("html", ["lang": language.rawValue]) {
            tag("head") {
                tag("meta", ["charset": "utf-8"])
                tag("meta", ["name": "viewport", "content": "width=device-width, initial-scale=1"])
                tag("meta", ["name": "color-scheme", "content": "light dark"])
                tag("title") { "\(title) · \(site.title(in: language))" }
                tag("link", ["rel": "stylesheet", "href": "/page.css"])
                tag("link", ["rel": "icon", "href": "/icon.svg", "type": "image/svg+xml"])
                tag("script", ["src": "/page.js", "defer": ""]) { "" }
                if let refresh {
                    tag("noscript") { tag("meta", ["http-equiv": "refresh", "content": "\(refresh)"]) }
                }
            }
            tag("body") {
                tag("a", ["class": "skip", "href": "#main"]) { localized("Skip to the content", "Ir al contenido") }
                tag("header") {
                    tag("div", ["class": "bar"]) {
                        tag("span", ["class": "brand"]) { site.title(in: language) }
                        tag("nav", ["aria-label": localized("Main", "Principal")]) {
                            for (name, path) in site.menu {
                                let name = name(in: language)
                                tag("a", ["href": path, "aria-current": name == title ? "page" : nil]) { name }
                            }
                        }
                        languageLinks
                        login
                    }
                }
                tag("main", ["id": "main"]) {
                    warning
                    content()
                }
                searchTarget
            }
        }
        return Response(status, type: "text/html; charset=utf-8", text: "<!DOCTYPE html>\n\(html.markup)\n")
    }

    /// Links to this page in the other languages.
    @HTMLBuilder private var languageLinks: HTML {
        for other in site.languages where other != language {
            let fields = query.without("lang").without("token")
            let code = other.rawValue
            if fields.hasTypedText {
                searchButton(
                    other.ownName, searchAction(path) + "&lang=\(code)", fields, style: "link language", language: code)
            } else {
                let link = (fields + ["lang": code]).link(path)
                tag("a", ["class": "language", "href": link, "lang": code, "hreflang": code]) { other.ownName }
            }
        }
    }

    @HTMLBuilder private var login: HTML {
        if let name = visitor.name {
            postForm("/logout", "who") {
                tag(
                    "span",
                    [
                        "title": localized(
                            "Your actions are recorded under this name",
                            "Lo que haga queda registrado con este nombre")
                    ]
                ) { name }
                button(localized("Log out", "Cerrar sesión"), .plain)
            }
        } else if site.authenticator.hasToken {
            tag("a", ["href": "/login", "class": "who"]) { localized("Log in", "Iniciar sesión") }
        } else {
            tag("span", ["class": "who quiet"]) { localized("Read only", "Solo lectura") }
        }
    }

    /// A warning that the service is not ready, so the page may be out of date.
    @HTMLBuilder private var warning: HTML {
        if visitor.mayReadOverviews, let cause = site.service.health.report.first {
            alert(
                localized(
                    "This service is not ready, so the page may be out of date. \(cause)",
                    "El servicio no está listo; los datos pueden ser de antes."))
        }
    }

    /// Renders a page that has only a message, such as an error.
    package func notice(
        _ title: String, _ status: Response.Status, _ paragraphs: [String], list: [String] = []
    ) -> Response {
        page(title, status) {
            tag("div", ["class": "narrow"]) {
                tag("h1") { title }
                for paragraph in paragraphs { tag("p") { paragraph } }
                if !list.isEmpty { tag("ul") { for item in list { tag("li") { item } } } }
                tag("p") { link(localized("Home page", "Al inicio"), "/") }
            }
        }
    }

    /// Renders a form that makes a change. The form carries a CSRF token and an idempotency key.
    /// - Parameters:
    ///   - style: the form's CSS class.
    ///   - hasFile: whether one of the fields is a file.
    package func postForm(
        _ path: String, _ style: String = "stack", hasFile: Bool = false, @HTMLBuilder _ content: () -> HTML
    ) -> HTML {
        tag(
            "form",
            [
                "method": "post", "action": path, "class": style, "enctype": hasFile ? "multipart/form-data" : nil,
            ]
        ) {
            hidden("form", visitor.formToken)
            hidden("action", MessageID.random())
            content()
        }
    }
}
