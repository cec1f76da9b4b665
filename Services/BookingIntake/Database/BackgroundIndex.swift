import CarameloConnections
import CarameloPostgres
import CarameloRuntime

/// An index on a large table. Building such an index takes a long time, so an existing database gets it from a
/// background job instead of a migration.
struct BackgroundIndex: Sendable {
    /// The index's name in logs and metrics.
    let title: String
    let name: PostgresStatement
    var table: PostgresStatement = "bookings"
    /// The part of `CREATE INDEX` after the table's name.
    let columns: PostgresStatement

    /// Finds the bookings of a flight. Until it is built, commands and queries about flights are slow.
    static let flights = BackgroundIndex(
        title: "index of flights", name: "bookings_of_flights",
        columns: "(flight_id, number) WHERE flight_id IS NOT NULL")
    /// Finds the bookings of an address. Until it is built, an address is searched like a name.
    static let addresses = BackgroundIndex(
        title: "index of addresses", name: "bookings_of_addresses", columns: "(\(.addressKey(of: "email")), number)")
    /// These two indexes order the ledger. Until they are built, each page of the ledger reads the whole table.
    static let sales = BackgroundIndex(
        title: "index of sales", name: "bookings_by_sale", columns: "(settled_at, number) WHERE total_price IS NOT NULL"
    )
    static let refunds = BackgroundIndex(
        title: "index of refunds", name: "bookings_by_refund",
        columns: "(cancelled_at, number) WHERE cancelled_at IS NOT NULL")
    /// These two indexes tell whether any id consists of digits. Until they are built, that check can read both tables.
    static let numericIDs = BackgroundIndex(
        title: "index of numeric ids", name: "bookings_with_numeric_ids",
        columns: "(number) WHERE \(.isNumeric("request_id"))")
    static let numericGroupIDs = BackgroundIndex(
        title: "index of numeric group ids", name: "groups_with_numeric_ids", table: "groups",
        columns: "(group_id) WHERE \(.isNumeric("group_id"))")
    /// Finds the bookings that were moved off a cancelled flight. Until it is built, that search reads all changes.
    static let rebookings = BackgroundIndex(
        title: "index of rebookings", name: "changes_of_cancelled_flights", table: "booking_changes",
        columns: "((\(.formerFlight)), booking_number) WHERE reason = 'flight_cancelled'")
    /// Finds the bookings that have left a flight for any reason. Until it is built, an import reads all changes.
    static let moves = BackgroundIndex(
        title: "index of moves", name: "changes_of_flights", table: "booking_changes",
        columns: "((\(.formerFlight))) WHERE \(.formerFlight) IS NOT NULL")
    /// Finds the bookings whose address has been changed. Until it is built, an import reads all changes.
    static let formerAddresses = BackgroundIndex(
        title: "index of former addresses", name: "changes_of_addresses", table: "booking_changes",
        columns: "(\(.addressKey(of: "\(.formerAddress)"))) WHERE \(.formerAddress) IS NOT NULL")
    static let all = [
        flights, addresses, sales, refunds, numericIDs, numericGroupIDs, rebookings, moves, formerAddresses,
    ]

    /// Creates the index during the migration of a new database. A concurrent build would deadlock if several replicas
    /// start together.
    var creation: PostgresStatement { "CREATE INDEX \(name) ON \(table) \(columns)" }

    /// Selects `indisvalid`, if the index exists.
    var validity: PostgresStatement { "SELECT indisvalid FROM pg_index WHERE indexrelid = to_regclass('\(name)')" }

    private var buildsInProgress: PostgresStatement {
        """
        SELECT 1 FROM pg_stat_progress_create_index
        WHERE datname = current_database() AND relid = to_regclass('\(table)')
        """
    }

    /// Selects the commands of a concurrent build. They name the schema, because they cannot share a transaction with
    /// the statement that sets the search path behind a pooler.
    private var commands: PostgresStatement {
        """
        SELECT concat('DROP INDEX CONCURRENTLY IF EXISTS ', relnamespace::regnamespace, '.\(name)') AS removal,
            concat('CREATE INDEX CONCURRENTLY IF NOT EXISTS \(name) ON ', relnamespace::regnamespace,
                $rest$.\(table) \(columns)$rest$) AS creation
        FROM pg_class WHERE oid = '\(table)'::regclass
        """
    }

    /// Builds the index concurrently, and repeats until `indisvalid` is true. A successful statement is not enough: two
    /// concurrent builds can deadlock, and `IF NOT EXISTS` then accepts the invalid index that remains.
    fileprivate func build(on connection: PostgresConnection) async throws {
        while true {
            // An index is also invalid while another replica builds it.
            while try await !connection.run(buildsInProgress).isEmpty { try await Task.sleep(for: .seconds(5)) }
            let found = try await connection.run(validity)
            if try found.first?.bool("indisvalid") == true { return }
            let commands = try await connection.run(commands)[0]
            if !found.isEmpty { try await connection.execute(script: commands.string("removal")) }
            try await connection.execute(script: commands.string("creation"))
            // Replicas that have collided must not try again at the same moment.
            try await Task.sleep(for: .milliseconds(.random(in: 0...500)))
        }
    }
}

extension Database {
    /// Builds the missing indexes one after the other, and retries until all exist. The build needs a connection
    /// outside of the pool.
    func buildIndexes(url: String, files: TLSFiles) async {
        let connection = PostgresConnection(
            url: url, applicationName: "booking-intake index", files: files, statementTimeout: .seconds(86_400))
        var missing = BackgroundIndex.all.map { (index: $0, work: BackgroundWork($0.title, logger: logger)) }[...]
        while !Task.isCancelled, let (index, work) = missing.popFirst() {
            let exists = await work.attempt { if try await !isBuilt(index) { try await index.build(on: connection) } }
            if exists { continue }
            // The other indexes go first, in case this build keeps failing.
            missing.append((index, work))
            try? await Task.sleep(for: .seconds(60))
        }
        await connection.close()
    }

    /// Whether statements can use the index.
    func isBuilt(_ index: BackgroundIndex) async throws -> Bool {
        try await run(index.validity).first?.bool("indisvalid") == true
    }
}

/// The indexed expressions. A query must repeat the expression to use the index.
extension PostgresStatement {
    /// The key of an address in ``BackgroundIndex/addresses``: a hash of its ASCII characters in lower case. Other
    /// characters are left out, because their lower case depends on the database's locale. So different addresses may
    /// share a key: the caller must check each row.
    static func addressKey(of address: PostgresStatement) -> PostgresStatement {
        #"hashtextextended(lower(regexp_replace(\#(address) COLLATE "C", '[^!-~]', '', 'g')), 0)"#
    }

    /// Whether an id consists of digits.
    static func isNumeric(_ column: PostgresStatement) -> PostgresStatement { "\(column) ~ '^[0-9]+$'" }

    /// The flight that a row of `booking_changes` has replaced.
    static let formerFlight: PostgresStatement = "details -> 'before' ->> 'flight_id'"
    /// The address that a row of `booking_changes` has replaced.
    static let formerAddress: PostgresStatement = "(details -> 'before' ->> 'email')"
}
