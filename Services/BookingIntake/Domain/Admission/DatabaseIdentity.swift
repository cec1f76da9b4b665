import CarameloContract

/// What distinguishes a database from other databases, and from copies of itself. The broker stores it as JSON.
struct DatabaseIdentity: Codable, Equatable, Sendable {
    /// The host, port and database name under which the server has answered. Another address is no reason for a refusal.
    var address: String
    /// When the tables were first created, in microseconds. Every copy has the same value.
    var createdAt: Int
    /// The server's system identifier, which only physical copies share; nil if the server hides it.
    var cluster: String?
    /// The database's oid and the schema's name.
    var place: String
    /// The oid of a table, which changes when a dump is loaded.
    var table: Int
    /// When the server started, in microseconds. Replicas of release 2.0 cannot read a record without it.
    var serverStart: Int
    /// See ``PostgresStatement/databaseID``.
    var id: String
    /// The latest epoch; 0 if there is none.
    var epoch: Int
    /// The counter of the heartbeat.
    var beat: Int
    /// The time of that heartbeat; nil in the records of release 2.0.
    var usedAt: Timestamp?

    var mark: Mark { Mark(epoch: epoch, beat: beat) }

    /// Whether both are the same database, or physical copies of one database.
    func hasOrigin(of other: Self) -> Bool {
        guard createdAt == other.createdAt, place == other.place else { return false }
        guard let cluster, let otherCluster = other.cluster else { return table == other.table }
        return cluster == otherCluster
    }
}
