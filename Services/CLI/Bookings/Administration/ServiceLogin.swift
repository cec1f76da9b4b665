import CarameloAMQP
import CarameloClient
import CarameloConnections
import CarameloManagement

/// The user name and password that the operator has chosen for one of the users in the shipped definitions.
struct ServiceLogin {
    /// The user's name in the shipped definitions.
    let role: String
    let user: String
    let password: String
    /// `nil` for a URL of the management API.
    let vhost: String?

    var variable: String { Self.variable(for: role) }

    static func variable(for role: String) -> String { "AMQP_URL_" + role.uppercased().replacing("-", with: "_") }

    /// Reads the variables `AMQP_URL_<USER>`, which must have different users and the same virtual host.
    static func fromEnvironment(vhost: String?) throws(AdminFailure) -> [ServiceLogin] {
        var logins: [ServiceLogin] = []
        for role in ShippedDefinitions.users.map(\.name) {
            let variable = variable(for: role)
            guard let url = BrokerAddresses.variable(variable) else { continue }
            let login: ServiceLogin
            do { login = try ServiceLogin(role: role, url: url) } catch { throw .invalid(variable, "\(error)") }
            if let other = logins.first(where: { $0.user == login.user }) {
                throw .invalid(variable, "has the same user as \(other.variable), but needs different permissions")
            }
            if let own = login.vhost, let expected = vhost ?? logins.compactMap(\.vhost).first, own != expected {
                throw .invalid(variable, "has the virtual host '\(own)' instead of '\(expected)'")
            }
            logins.append(login)
        }
        return logins
    }

    private init(role: String, url: String) throws(ServerURL.Invalid) {
        self.role = role
        if role == "monitor", url.lowercased().hasPrefix("http") {
            let address = try ServerURL(url, schemes: ["http", "https"])
            (user, password, vhost) = (address.user ?? "", address.password ?? "", nil)
        } else {
            let address = try AMQPAddress.list(url)[0]
            (user, password, vhost) = (address.user, address.password, address.vhost)
        }
        guard !user.isEmpty, user != "guest", !password.isEmpty else {
            throw ServerURL.Invalid("must contain a user other than guest, and a password")
        }
    }
}
