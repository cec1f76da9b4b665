import CarameloSupport
import Foundation
import Testing

extension TestSystem {
    /// Runs `bookings` with the space-separated arguments in `line`, followed by `arguments`, and requires the given
    /// exit status.
    /// - Parameter url: a broker URL that replaces the default login.
    /// - Returns: the standard output, followed by the standard error without the notice of a slow connection.
    @discardableResult
    func command(
        _ line: String, _ arguments: String..., as url: String? = nil, status: Int32 = 0,
        sourceLocation: SourceLocation = #_sourceLocation
    ) async throws -> String {
        let result = try await run(
            TestEnvironment.binaries + "/bookings", line.split(separator: " ").map(String.init) + arguments,
            environment: environment.merging(url.map { ["AMQP_URL": $0] } ?? [:]) { $1 })
        try #require(
            result.status == status, "\(line): \(result.output)\(result.errors)", sourceLocation: sourceLocation)
        return result.output + result.errors.replacing("Waiting for the broker.\n", with: "")
    }

    /// Runs `bookings health --json`.
    func health() async throws -> (isWell: Bool, text: String) {
        let result = try await run(
            TestEnvironment.binaries + "/bookings", ["health", "--json"], environment: environment)
        return (result.status == 0, result.output)
    }

    /// Creates a broker user with `bookings clerk add`.
    /// - Returns: the user's name, and a broker URL with the user's credentials.
    func addClerk(_ kind: String, _ options: String = "") async throws -> (name: String, url: String) {
        let user = "\(kind)-\(name)"
        let created = try await command(
            "clerk add \(user) \(options) --url", adminURL.replacing("//", with: "//guest:guest@"))
        let password = try #require(created.firstMatch(of: /: (\w+)\n/)?.1)
        return (user, amqpURL.replacing("//guest:guest@", with: "//\(user):\(password)@"))
    }

    /// Creates a broker user for a publisher with `helm/publishers`.
    /// - Returns: the user's name, and a broker URL with the user's credentials.
    func addPublisher(_ kind: String) async throws -> (name: String, url: String) {
        // Broker users are shared by all vhosts, so the name includes the system's name.
        let user = "\(kind)-\(name)"
        let created = try await run(projectFile("helm/publishers").path, [user], environment: ["VHOST": name])
        try #require(created.status == 0, "\(created.errors)")
        try await broker("POST", "definitions", created.output)
        let password = try #require(created.errors.firstMatch(of: /: (\w+)\n/)?.1)
        return (user, amqpURL.replacing("//guest:guest@", with: "//\(user):\(password)@"))
    }
}
