import CarameloAMQP
import CarameloLocking
import CarameloPostgres
import CarameloRuntime

/// The names of the broker users that have published a message. Another program must not claim such a name in its
/// `app_id`, because its bookings would be attributed to that publisher, who would also receive their outcomes.
final class Logins: KnownLogins {
    private let database: Database
    private let names = Locked<Set<String>>([])

    init(database: Database) { self.database = database }

    /// Loads the names that other replicas have stored.
    func reload() async throws { try await load("SELECT name FROM logins") }

    private func load(_ query: PostgresStatement) async throws {
        let known = try await database.run(query).map { try $0.string("name") }
        names.withLock { $0.formUnion(known) }
    }

    func note(_ batch: [Delivery]) async throws {
        let new = names.withLock { known in Set(batch.flatMap(\.reservedNames)).subtracting(known) }
        if !new.isEmpty {
            try await database.run(
                "INSERT INTO logins (name) SELECT * FROM unnest(\(Array(new))::text[]) ORDER BY 1 ON CONFLICT DO NOTHING"
            )
            names.withLock { $0.formUnion(new) }
        }
        // Another replica may have reserved a name since the last reload.
        let claimed = Set(batch.filter { $0.verifiedPublisher == nil && $0.message.appID != nil }.map(\.publisher))
        let unchecked = Array(names.withLock { claimed.subtracting($0) })
        if !unchecked.isEmpty { try await load("SELECT name FROM logins WHERE name = ANY(\(unchecked)::text[])") }
    }

    func contains(_ name: String) -> Bool { names.withLock { $0.contains(name) } }
}
