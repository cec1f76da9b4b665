import CarameloSupport
import Foundation
import Testing

extension TestSystem {
    /// Runs `bookings` with the words of a line and further arguments, and expects an exit status.
    /// - Parameter url: the broker's URL with another login.
    /// - Returns: what it has printed.
    @discardableResult
    func command(
        _ line: String, _ more: String..., as url: String? = nil, status: Int32 = 0,
        sourceLocation: SourceLocation = #_sourceLocation
    ) async throws -> String {
        let done = try await run(
            TestEnvironment.binaries + "/bookings", line.split(separator: " ").map(String.init) + more,
            environment: environment.merging(url.map { ["AMQP_URL": $0] } ?? [:]) { $1 })
        try #require(done.status == status, "\(line): \(done.output)\(done.errors)", sourceLocation: sourceLocation)
        return done.output + done.errors
    }

    /// Runs `bookings health --json`.
    func health() async throws -> (isWell: Bool, text: String) {
        let done = try await run(
            TestEnvironment.binaries + "/bookings", ["health", "--json"], environment: environment)
        return (done.status == 0, done.output)
    }

    /// Makes a publisher's user with `helm/publishers`.
    /// - Returns: its name, and the broker's URL with its login.
    func addPublisher(_ kind: String) async throws -> (name: String, url: String) {
        // All vhosts share their users.
        let user = "\(kind)-\(name)"
        let made = try await run(projectFile("helm/publishers").path, [user], environment: ["VHOST": name])
        try #require(made.status == 0, "\(made.errors)")
        try await broker("POST", "definitions", made.output)
        let password = try #require(made.errors.firstMatch(of: /: (\w+)\n/)?.1)
        return (user, amqpURL.replacing("//guest:guest@", with: "//\(user):\(password)@"))
    }
}
