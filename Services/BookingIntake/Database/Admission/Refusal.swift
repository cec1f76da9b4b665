import CarameloContract
import CarameloRuntime

/// The reason why a database is not used. It makes PostgreSQL unavailable, so that messages wait.
struct Refusal: Error, CustomStringConvertible {
    let description: String

    static func error(_ problem: String) -> DependencyUnavailable {
        DependencyUnavailable("PostgreSQL", Refusal(description: problem))
    }

    /// Says of each server why it cannot be the recorded database.
    static func of(_ servers: [Inspection], by known: KnownDatabase) -> DependencyUnavailable {
        let reasons = servers.map { server in
            let reason =
                switch server.state {
                case .unreachable: "is unreachable"
                case .readOnly: "is read-only"
                case .writable: (known.difference(of: server.history) ?? .outdated).rawValue
                }
            return "\(server.address), which \(reason)"
        }
        return naming(reasons.joined(separator: ", and "), expected: known.database.address)
    }

    static func of(_ server: Inspection, besideReplicaAt address: String) -> DependencyUnavailable {
        naming("\(server.address), which differs from the database of a running replica", expected: address)
    }

    static func ofSeveralPrimaries(_ servers: [Inspection]) -> DependencyUnavailable {
        error(
            "DATABASE_URL names several writable servers (\(servers.map(\.address).joined(separator: ", "))), and the "
                + "installation has no record of its database. Stop the former primary, or run "
                + "`\(ServiceHealth.Database.adoptionCommand)` with only the right server in DATABASE_URL")
    }

    private static func naming(_ servers: String, expected address: String) -> DependencyUnavailable {
        error(
            "DATABASE_URL names \(servers); this installation's database was last seen at \(address). Correct "
                + "DATABASE_URL, or run `\(ServiceHealth.Database.adoptionCommand)` with this replica's settings")
    }
}
