import CarameloHTML
import CarameloLanguages
import CarameloRuntime
import Logging

extension WebSite {
    func logInForm(_ visit: Visit) -> Response { logInPage(visit, problem: nil, status: .ok) }

    /// The response to a download without a login: an error for programs, and the login form for people.
    func logInRequired(_ visit: Visit, for target: String) -> Response {
        let problem = visit.say("Log in to download this file.", "Inicie sesión para descargar este archivo.")
        var response = logInPage(visit, problem: problem, status: .unauthorized, to: target)
        response.headers.append(("WWW-Authenticate", "Bearer"))
        return response
    }

    func logIn(_ visit: Visit) throws -> Response {
        let name = (visit.form["name"] ?? "").trimmed
        guard !name.isEmpty, name.count <= 100 else {
            return logInPage(
                visit,
                problem: visit.say(
                    "Enter your name, in at most 100 characters.", "Diga quién es, en 100 caracteres o menos."),
                status: .badRequest)
        }
        do throws(Gatekeeper.Refusal) {
            let token = (visit.form["token"] ?? "").trimmed
            let session = try gatekeeper.logIn(name, token: token, from: visit.address)
            service.logger.info("logged in to the page", metadata: ["name": "\(name.printable)"])
            var response = Response.redirect(to: Self.ownPage(visit.form["to"]))
            response.headers += gatekeeper.cookie(session, isSecure: visit.isSecure)
            return response
        } catch {
            guard case .wrongToken = error else { throw error }
            service.logger.warning("login with a wrong token", metadata: ["address": "\(visit.address)"])
            return logInPage(
                visit, problem: visit.say("The token is incorrect.", "Esa no es la clave."), status: .unauthorized)
        }
    }

    func logOut(_ visit: Visit) -> Response {
        var response = Response.redirect(to: "/login")
        response.headers += gatekeeper.cookie(nil, isSecure: visit.isSecure)
        return response
    }

    private func logInPage(_ visit: Visit, problem: String?, status: Response.Status, to target: String? = nil)
        -> Response
    {
        guard gatekeeper.hasToken else {
            return visit.notice(
                "HTTP_ADMIN_TOKEN is not set", .forbidden,
                ["Login is disabled: set HTTP_ADMIN_TOKEN in the environment of \(service.name)."])
        }
        let title = visit.say("Log in", "Iniciar sesión")
        return visit.page(title, status) {
            tag("div", ["class": "narrow"]) {
                tag("h1") { title }
                tag("p", ["class": "quiet"]) {
                    visit.say(
                        "Your actions are recorded under your name.", "Lo que haga queda registrado con su nombre.")
                }
                if let problem { alert(problem) }
                tag("form", ["method": "post", "action": "/login", "class": "stack"]) {
                    hidden("to", Self.ownPage(target ?? visit.form["to"] ?? visit.query["to"]))
                    field(
                        visit.say("Your name", "Su nombre"), "name", visit.form["name"],
                        ["autocomplete": "username", "required": ""])
                    field(
                        visit.say("Token", "Clave"), "token", nil,
                        ["autocomplete": "current-password", "required": ""], type: "password",
                        hint: visit.say(
                            "The service's HTTP_ADMIN_TOKEN.", "La da quien administra el sistema (HTTP_ADMIN_TOKEN)."))
                    actions { button(title, .primary) }
                }
            }
        }
    }

    /// The page to open after the login: one of ours, never another site.
    private static func ownPage(_ text: String?) -> String {
        guard let text, text.hasPrefix("/"), !text.hasPrefix("//"), !text.hasPrefix("/login"),
            text.utf8.allSatisfy({ $0 > 0x20 && $0 < 0x7f && $0 != UInt8(ascii: "\\") })
        else { return "/" }
        return text
    }
}
