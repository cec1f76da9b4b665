import CarameloContract
import CarameloLanguages
import CarameloRuntime
import Logging

/// A service's web pages, which are served on its operations port and share a layout and a login.
///
/// The pages consist of forms and links, and work without JavaScript.
package struct WebSite: Sendable {
    let title: LocalizedText
    let menu: [(name: LocalizedText, path: String)]
    let languages: [Language]
    let hint: LocalizedText
    let service: ServiceContext
    let authenticator: Authenticator
    private let files: [String: (type: String, text: String)]

    /// - Parameters:
    ///   - menu: the names and paths of the main pages. A page of another service has its full URL.
    ///   - languages: the languages of all pages. The first language is the default.
    ///   - style: additional CSS for the service's own pages.
    ///   - script: a script that every page loads.
    ///   - icon: the icon, as SVG.
    ///   - hint: a sentence that names an alternative to the pages, shown while no token is set.
    /// - Throws: `ConfigurationError` if the token is too short or a proxy's address is invalid.
    package init(
        _ title: LocalizedText, menu: [(name: LocalizedText, path: String)], languages: [Language] = [.english],
        style: String = "",
        script: String = "", icon: String, hint: LocalizedText, service: ServiceContext
    ) throws(ConfigurationError) {
        self.title = title
        self.menu = menu
        self.languages = languages
        self.hint = hint
        self.service = service
        authenticator = try Authenticator(service.settings)
        files = [
            "/page.css": ("text/css; charset=utf-8", Embedded.pages_css + style),
            "/page.js": ("text/javascript; charset=utf-8", Embedded.search_js + script),
            "/icon.svg": ("image/svg+xml", icon),
        ]
    }

    /// Returns the HTTP handler for the site's static files, its login, and the routes that `add` registers.
    package func pages(_ add: (inout Routes) -> Void) -> ServicePlan.Pages {
        var routes = Routes()
        routes.get("/login", with: "token", logInByLink, for: .anonymous)
        routes.get("/login", logInForm, for: .anonymous)
        routes.post("/login", logInAndRedirect, for: .anonymous)
        routes.post("/logout", logOut)
        add(&routes)
        return { [routes] request in
            if let (type, text) = files[request.path] {
                guard request.isReading else { return .methodNotAllowed(allowed: Routes.readMethods) }
                return Response(
                    .ok, ["Cache-Control": "no-cache", "X-Content-Type-Options": "nosniff"], type: type, text: text)
            }
            if let (route, id) = routes.find(request) { return await respond(request, id: id, route) }
            let allowed = routes.methods(at: request.path)
            guard allowed.isEmpty else { return .methodNotAllowed(allowed: allowed) }
            return await respond(request, id: "", Routes.Route(permission: .anonymous, handler: unknownPage))
        }
    }

    // MARK: Responses

    /// The maximum size of a form. An edited message can have 64 KiB, percent-encoding can triple that, and a form can
    /// contain the message twice.
    private static let maxFormBytes = 6 * Contract.maximumBodySize
    private static let maxFileBytes = 8 << 20
    /// The maximum size of a form that needs no login.
    private static let maxLoginBytes = 4 << 10
    /// How long a request waits for an unavailable dependency.
    private static let dependencyTimeout = Duration.seconds(20)

    /// These headers disable all browser features that the pages do not need.
    private static let securityHeaders = [
        "Content-Security-Policy":
            "default-src 'none'; style-src 'self'; script-src 'self'; connect-src 'self'; img-src 'self'; "
            + "form-action 'self'; frame-ancestors 'none'; base-uri 'none'",
        "X-Content-Type-Options": "nosniff",
        "X-Frame-Options": "DENY",
        "Cross-Origin-Opener-Policy": "same-origin",
        "Cache-Control": "no-store",
    ]

    private func respond(_ request: Request, id: String, _ route: Routes.Route) async -> Response {
        let permission = route.permission
        var context = RequestContext(self, request, id: id)
        var session: Session?
        var response: Response
        do {
            context.visitor = try authenticator.visitor(request)
            if route.isSearch {
                context.isSearch = true
                context.form = try await form(of: request, context.visitor, route)
                context.query = context.form.searchQuery
                if !context.form.all("token").isEmpty { session = try logIn(&context) }
            }
            try check(context.visitor, permission)
            if request.method == "POST", !route.isSearch {
                context.form = try await form(of: request, context.visitor, route)
                if permission == .change, context.author == nil {
                    throw CommandReply.wrong("by", "is missing: the action is recorded under this name")
                }
            }
            response = try await respond(context, route.handler)
        } catch Authenticator.Refusal.noSession where route.isDownload {
            response = logInRequired(context, for: request.target)
        } catch {
            response = errorResponse(error, context, request)
        }
        if let session { response.headers += authenticator.cookie(session, isSecure: context.isSecure) }
        if let language = context.chosenLanguage {
            response.headers.append(
                ("Set-Cookie", "\(Language.cookie)=\(language.rawValue); Path=/; SameSite=Lax; Max-Age=31536000"))
        }
        response.headers += Self.securityHeaders.map { ($0, $1) }
        // With no-referrer, browsers would submit the site's own forms without their origin.
        response.headers.append(("Referrer-Policy", context.query.hasTypedText ? "strict-origin" : "same-origin"))
        return response
    }

    /// Runs the handler, and retries it while a dependency is unavailable, as the runtime does for a message. Retrying
    /// is safe because forms are idempotent.
    private func respond(_ context: RequestContext, _ handler: Routes.Handler) async throws -> Response {
        let deadline = ContinuousClock.now + Self.dependencyTimeout
        while true {
            do {
                return try await handler(context)
            } catch let unavailable as DependencyUnavailable {
                if .now > deadline { throw unavailable }
                try await Task.sleep(for: .milliseconds(200))
            }
        }
    }

    private func form(of request: Request, _ visitor: Visitor, _ route: Routes.Route) async throws -> Form {
        let type = request.header("content-type") ?? ""
        let limit =
            switch route.permission {
            case .anonymous: Self.maxLoginBytes
            case _ where !visitor.hasCredential: Self.maxLoginBytes
            case .change where type.hasPrefix("multipart/"): Self.maxFileBytes
            default: Self.maxFormBytes
            }
        guard let bytes = await request.body(upTo: limit) else {
            throw CommandReply.wrong("the form", "is too large")
        }
        let form = Form(bytes, multipart: type) ?? Form(String(decoding: bytes, as: UTF8.self))
        if route.permission == .anonymous || route.isSearch {
            try authenticator.checkOrigin(request)
        } else {
            try authenticator.check(form, of: visitor, request)
        }
        return form
    }

    private func check(_ visitor: Visitor, _ permission: Routes.Permission) throws(Authenticator.Refusal) {
        let isAllowed =
            switch permission {
            case .anonymous: true
            case .noPersonalData: visitor.mayReadOverviews
            case .read, .change: visitor.hasCredential
            }
        if !isAllowed { throw authenticator.hasToken ? .noSession : .noToken }
    }

    // MARK: Errors

    private func errorResponse(_ error: any Error, _ context: RequestContext, _ request: Request) -> Response {
        switch error {
        case let refusal as Authenticator.Refusal: return errorResponse(refusal, context, request)
        case let failure as LoginFailure: return logInPage(context, problem: failure.problem, status: failure.status)
        case let error as CommandError: return errorResponse(error.reply, context)
        case let reply as CommandReply: return errorResponse(reply, context)
        case let unavailable as DependencyUnavailable:
            return context.notice(
                context.localized(
                    String("\(unavailable.name) can't be reached".sentence.dropLast()),
                    "No hay conexión con \(unavailable.name)"),
                .serviceUnavailable,
                [
                    context.localized(
                        "\(unavailable)".sentence + " /readyz says what the service waits for.",
                        "El servicio espera a \(unavailable.name)."),
                    context.localized(
                        "Nothing is lost: try again in a moment.", "Nada se pierde: intente de nuevo en un momento."),
                ])
        default:
            service.logger.error("a page failed", metadata: ["page": "\(request.path)", "error": "\(error)"])
            return context.notice(
                context.localized("Something went wrong", "Algo salió mal"), .internalServerError,
                [
                    context.localized(
                        "See the service's log for details.", "Consulte los detalles en el registro del servicio.")
                ])
        }
    }

    private func errorResponse(_ reply: CommandReply, _ context: RequestContext) -> Response {
        let (title, status): (String, Response.Status) =
            switch reply.code {
            case .notFound: ("Not found", .notFound)
            case .wrongState: ("The action is not possible", .conflict)
            default: ("The action is not possible", .badRequest)
            }
        let problems = reply.problems?.map(\.inWords) ?? []
        return context.notice(
            title, status, problems.isEmpty ? [reply.detail?.sentence ?? "The request was refused."] : [],
            list: problems)
    }

    private func errorResponse(_ refusal: Authenticator.Refusal, _ context: RequestContext, _ request: Request)
        -> Response
    {
        switch refusal {
        case .noToken:
            return tokenRequired(context)
        case .noSession where context.isSearch || request.isReading && context.query.hasTypedText:
            // A redirect would put the text into the URL of the login page.
            return logInPage(context, problem: nil, status: .unauthorized)
        case .noSession where request.isReading && request.header("authorization") == nil:
            return .redirect(to: (["to": request.target] as Form).link("/login"))
        case .noSession:
            return context.notice(
                context.localized("You are not logged in", "No ha iniciado sesión"), .unauthorized,
                [context.localized("Log in, then try again.", "Inicie sesión e intente de nuevo.")])
        case .wrongToken:
            return context.notice("The token is wrong", .unauthorized, ["It is the service's HTTP_ADMIN_TOKEN."])
        case .throttled(let seconds):
            var response = context.notice(
                context.localized("Too many wrong tokens", "Demasiadas claves equivocadas"), .tooManyRequests,
                [
                    context.localized(
                        "They came from your address. Wait \(seconds) seconds before you try again.",
                        "Vinieron de su dirección. Espere \(seconds) segundos antes de intentar de nuevo.")
                ])
            response.headers.append(("Retry-After", "\(seconds)"))
            return response
        case .forged:
            return context.notice(
                "This form is no longer valid", .forbidden,
                ["It comes from another site or an earlier session, so nothing was changed. Open the page again."])
        }
    }

    private func unknownPage(_ context: RequestContext) -> Response {
        context.notice(
            context.localized("There is no such page", "Esta página no existe"), .notFound,
            [context.localized("It may have been moved.", "Quizás ahora está en otro lugar.")])
    }
}

extension CommandReply {
    /// The reply that rejects a form because of an invalid field.
    package static func wrong(_ field: String, _ problem: String) -> CommandReply {
        .invalid([Problem(field: field, problem: problem, code: .notAllowed)])
    }
}
