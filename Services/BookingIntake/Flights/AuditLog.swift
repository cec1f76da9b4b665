import CarameloContract
import CarameloPostgres

/// The destination or flight to which an entry of the audit log refers.
enum AuditSubject {
    case destination(String)
    case flight(String)

    /// The stored form. Its prefix keeps a destination and a flight of the same name apart.
    fileprivate var key: String {
        switch self {
        case .destination(let name): "destination " + name
        case .flight(let id): "flight " + id
        }
    }
}

/// The audit log is the table `changes`. It records who changed which fare or flight.
enum AuditLog {
    /// Adds an entry to the audit log, unless nothing has changed.
    static func add(
        _ subject: AuditSubject, from before: SaleTerms?, to after: SaleTerms, by author: String,
        on connection: isolated PostgresConnection
    ) {
        if before == after { return }
        connection.enqueue(
            """
            INSERT INTO changes (subject, by, before, after)
            VALUES (\(subject.key), \(author), \(before?.json)::jsonb, \(after.json)::jsonb)
            """)
    }

    private static let auditPageSize = 100

    /// A page of the audit log, latest first.
    static func page(_ query: ChangesQuery, in database: Database) async throws -> ChangeList {
        let subject = query.destination.map(AuditSubject.destination) ?? .flight(query.flightID ?? "")
        let cursor = PostgresBinding(.int(query.after.flatMap { Int($0) }))
        let rows = try await database.run(
            """
            SELECT number, (extract(epoch FROM at) * 1000)::bigint AS at_ms, by, before, after FROM changes
            WHERE subject = \(subject.key) AND (\(cursor)::bigint IS NULL OR number < \(cursor))
            ORDER BY number DESC LIMIT \(constant: auditPageSize + 1)
            """)
        let changes = try rows.prefix(auditPageSize).map { row in
            SaleChange(
                at: try row.time("at_ms"), by: try row.string("by"),
                before: try row.optionalString("before").flatMap(SaleTerms.init(json:)),
                after: SaleTerms(json: try row.string("after")) ?? SaleTerms())
        }
        let next = rows.count > changes.count ? try rows[changes.count - 1].int("number") : nil
        return ChangeList(changes: changes, next: next.map { "\($0)" })
    }
}

extension SaleTerms {
    fileprivate init?(json: String) {
        guard let terms = try? JSON.decode(SaleTerms.self, from: Array(json.utf8)) else { return nil }
        self = terms
    }

    fileprivate var json: String { String(decoding: JSON.encode(self), as: UTF8.self) }
}
