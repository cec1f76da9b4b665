import CarameloHTML
import CarameloLanguages
import CarameloRuntime
import Logging

/// A login form that the person must correct.
struct LoginFailure: Error {
    let problem: String
    let status: Response.Status
}

extension WebSite {
    func logInForm(_ context: RequestContext) -> Response { logInPage(context, problem: nil, status: .ok) }

    /// The response to a download without a login: an error for programs, and the login form for people.
    func logInRequired(_ context: RequestContext, for target: String) -> Response {
        let problem = context.localized("Log in to download this file.", "Inicie sesión para descargar este archivo.")
        var response = logInPage(context, problem: problem, status: .unauthorized, to: target)
        response.headers.append(("WWW-Authenticate", "Bearer"))
        return response
    }

    /// The response in place of a page that needs a login, while nobody can log in.
    func tokenRequired(_ context: RequestContext) -> Response {
        context.notice(
            context.localized("HTTP_ADMIN_TOKEN is not set", "Falta HTTP_ADMIN_TOKEN"), .forbidden,
            [
                context.localized(
                    "This page needs a login. Set HTTP_ADMIN_TOKEN to a secret of at least 16 characters in the "
                        + "environment of \(service.name), and start it again. Everybody who knows the secret can log in.",
                    "Esta página requiere iniciar sesión. Asigne a HTTP_ADMIN_TOKEN una clave de 16 caracteres o más "
                        + "en el entorno de \(service.name), y reinícielo. Quien conozca la clave podrá entrar."),
                hint(in: context.language),
            ])
    }

    /// Logs in with the form's fields in the URL. That works only on the same machine, because a proxy would log the
    /// token.
    func logInByLink(_ context: RequestContext) throws -> Response {
        guard context.isLocal else { return logInForm(context) }
        var context = context
        context.form = context.query
        return try logInAndRedirect(context)
    }

    func logInAndRedirect(_ context: RequestContext) throws -> Response {
        var context = context
        let session = try logIn(&context)
        var response = Response.redirect(to: Self.localTarget(context.form["to"]))
        response.headers += authenticator.cookie(session, isSecure: context.isSecure)
        return response
    }

    /// Begins a session with the name and the token in the context's form.
    /// - Throws: ``LoginFailure`` if the person should correct the form, or ``Authenticator/Refusal``.
    func logIn(_ context: inout RequestContext) throws -> Session {
        let name = (context.form["name"] ?? "").trimmed
        guard !name.isEmpty, name.count <= 100 else {
            let problem = context.localized(
                "Enter your name, in at most 100 characters.", "Diga quién es, en 100 caracteres o menos.")
            throw LoginFailure(problem: problem, status: .badRequest)
        }
        do {
            let token = (context.form["token"] ?? "").trimmed
            let session = try authenticator.logIn(name, token: token, from: context.address)
            service.logger.info("logged in to the page", metadata: ["name": "\(name.printable)"])
            context.visitor = Visitor(name: session.name, formToken: session.formToken, hasCredential: true)
            return session
        } catch Authenticator.Refusal.wrongToken {
            let address = context.address
            service.logger.warning("login with a wrong token", metadata: ["address": "\(address)"])
            let problem = context.localized("The token is incorrect.", "Esa no es la clave.")
            throw LoginFailure(problem: problem, status: .unauthorized)
        }
    }

    func logOut(_ context: RequestContext) -> Response {
        var response = Response.redirect(to: "/login")
        response.headers += authenticator.cookie(nil, isSecure: context.isSecure)
        return response
    }

    /// The login form. In place of a search, it posts to the searched page, which then logs in and responds itself.
    func logInPage(
        _ context: RequestContext, problem: String?, status: Response.Status, to target: String? = nil
    )
        -> Response
    {
        guard authenticator.hasToken else { return tokenRequired(context) }
        let title = context.localized("Log in", "Iniciar sesión")
        let keepsSearch = context.path != "/login" && (context.isSearch || context.query.hasTypedText)
        let action = keepsSearch ? searchAction(context.path) : "/login"
        return context.page(title, status) {
            tag("div", ["class": "narrow"]) {
                tag("h1") { title }
                tag("p", ["class": "quiet"]) {
                    context.localized(
                        "Your actions are recorded under your name.", "Lo que haga queda registrado con su nombre.")
                }
                if let problem { alert(problem) }
                tag("form", ["method": "post", "action": action, "class": "stack"]) {
                    if keepsSearch {
                        hidden("query", context.query.encoded)
                    } else {
                        hidden("to", Self.localTarget(target ?? context.form["to"] ?? context.query["to"]))
                    }
                    field(
                        context.localized("Your name", "Su nombre"), "name",
                        context.form["name"] ?? context.query["name"],
                        ["autocomplete": "username", "required": ""])
                    field(
                        context.localized("Token", "Clave"), "token", nil,
                        ["autocomplete": "current-password", "required": ""], type: "password",
                        hint: context.localized(
                            "The service's HTTP_ADMIN_TOKEN.", "La da quien administra el sistema (HTTP_ADMIN_TOKEN)."))
                    actions { button(title, .primary) }
                }
            }
        }
    }

    /// The page to open after the login. Anything except a local path becomes `/`, which prevents an open redirect.
    private static func localTarget(_ text: String?) -> String {
        guard let text, text.hasPrefix("/"), !text.hasPrefix("//"), !text.hasPrefix("/login"),
            text.utf8.allSatisfy({ $0 > 0x20 && $0 < 0x7f && $0 != UInt8(ascii: "\\") })
        else { return "/" }
        return text
    }
}
