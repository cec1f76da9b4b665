import Testing

@testable import CarameloBookingIntake

@Suite("Whether a replica's database is the installation's database") struct KnownDatabaseTests {
    private static let original = DatabaseIdentity(
        address: "db1:5432/bookings", createdAt: 1, cluster: "71", place: "16384/public", table: 20, serverStart: 100,
        id: "100/16384/20", epoch: 7, beat: 500)
    private let known = KnownDatabase(original, after: nil)

    /// The original database on a server that has started at another time.
    private func elsewhere(_ change: (inout DatabaseIdentity) -> Void = { _ in }) -> DatabaseIdentity {
        var database = Self.original
        (database.serverStart, database.id) = (200, "200/16384/20")
        change(&database)
        return database
    }

    private func verdict(
        _ own: DatabaseIdentity?, hasEpoch: Bool = true, hasFollowed: Bool = false
    ) -> KnownDatabase.Verdict {
        known.verdict(on: own, hasEpoch: hasEpoch, hasFollowed: hasFollowed)
    }

    @Test("the address does not matter")
    func address() {
        var pooled = Self.original
        pooled.address = "pooler:6432/sales"
        #expect(verdict(pooled) == .same)
    }

    @Test("a restarted server, a standby, and a dump that replaces the tables in place succeed the database")
    func successors() {
        #expect(verdict(elsewhere()) == .successor)
        #expect(verdict(elsewhere { $0.beat = 498 }) == .successor)
        var restored = Self.original
        (restored.table, restored.id, restored.beat) = (30, "100/16384/30", 9)
        #expect(verdict(restored, hasEpoch: false) == .successor)
    }

    @Test("an empty database, another installation's database and a logical copy are unfamiliar")
    func others() {
        #expect(verdict(nil) == .unfamiliar(.empty))
        #expect(verdict(elsewhere { $0.createdAt = 2 }, hasFollowed: true) == .unfamiliar(.foreign))
        #expect(verdict(elsewhere { $0.cluster = "72" }, hasFollowed: true) == .unfamiliar(.copy))
        #expect(verdict(elsewhere { $0.place = "16385/public" }, hasFollowed: true) == .unfamiliar(.copy))
    }

    @Test("a server that hides its system identifier is recognized by its tables")
    func hiddenCluster() {
        #expect(verdict(elsewhere { $0.cluster = nil }) == .successor)
        #expect(verdict(elsewhere { ($0.cluster, $0.table) = (nil, 30) }) == .unfamiliar(.copy))
    }

    @Test("a snapshot is outdated, but a running replica follows a failover to a standby that lags")
    func lag() {
        let behind = elsewhere { $0.beat = 497 }
        #expect(verdict(behind) == .unfamiliar(.outdated))
        #expect(verdict(behind, hasFollowed: true) == .successor)
        #expect(verdict(elsewhere(), hasEpoch: false, hasFollowed: true) == .unfamiliar(.outdated))
    }

    @Test("the server that the database has left does not get it back")
    func formerPrimary() {
        let moved = KnownDatabase(elsewhere(), after: known)
        let advanced = KnownDatabase(elsewhere { $0.beat = 503 }, after: moved)
        var former = Self.original
        former.beat = 900
        for record in [moved, advanced] {
            #expect(record.verdict(on: former, hasEpoch: true, hasFollowed: true) == .unfamiliar(.outdated))
        }
    }
}
