import CarameloContract
import Testing

@testable import CarameloBookingIntake

/// ``AdmissionModelTests`` covers the physical copies.
@Suite("Whether a replica's database is the installation's database") struct KnownDatabaseTests {
    /// A record as release 2.0 writes it.
    private static let former = """
        {"version":9,"formerServerStart":90,"database":{"address":"db1:5432/bookings","createdAt":1000,"cluster":"71",
        "place":"16384/public","table":20,"serverStart":100,"id":"100/16384/20","epoch":7000,"beat":500}}
        """
    private let known: KnownDatabase

    init() throws { known = try JSON.decode(KnownDatabase.self, from: Array(Self.former.utf8)) }

    /// A database whose epochs have reached these heartbeats. A heartbeat's number is also its time in seconds.
    private func copy(
        _ beats: KeyValuePairs<Int, Int> = [0: 400, 7000: 500], _ change: (inout DatabaseIdentity) -> Void = { _ in }
    ) -> DatabaseHistory {
        let periods = beats.map { epoch, beat in
            DatabaseHistory.Period(epoch: epoch, isReplacement: false, lastBeat: beat, end: time(beat))
        }
        var identity = known.database
        (identity.id, identity.epoch, identity.beat) = ("200/16384/20", beats.last?.key ?? 0, beats.last?.value ?? 0)
        change(&identity)
        return DatabaseHistory(identity: identity, periods: periods)
    }

    private func time(_ seconds: Int) -> Timestamp { Timestamp(milliseconds: Int64(seconds) * 1_000) }

    @Test("the address does not matter")
    func address() {
        #expect(known.names(copy { ($0.id, $0.address) = ("100/16384/20", "pooler:6432/sales") }))
    }

    @Test("an empty database, another installation's database and a logical copy are refused")
    func others() {
        #expect(known.difference(of: nil) == .empty)
        #expect(known.difference(of: copy { $0.createdAt = 2 }) == .foreign)
        #expect(known.difference(of: copy { $0.cluster = "72" }) == .copy)
        #expect(known.difference(of: copy { $0.place = "16385/public" }) == .copy)
    }

    @Test("a server that hides its system identifier is recognized by its tables")
    func hiddenCluster() {
        #expect(known.difference(of: copy { $0.cluster = nil }) == nil)
        #expect(known.difference(of: copy { ($0.cluster, $0.table) = (nil, 30) }) == .copy)
    }

    @Test("a record of release 2.0 tolerates ten heartbeats, and a higher heartbeat in another epoch proves nothing")
    func formerRecord() {
        #expect(known.difference(of: copy([0: 400, 7000: 490])) == nil)
        #expect(known.difference(of: copy([0: 400, 7000: 489])) == .outdated)
        #expect(known.difference(of: copy([0: 400, 7000: 450, 8000: 900])) == .outdated)
        #expect(known.difference(of: copy([0: 400, 8000: 900])) == .outdated)
    }

    @Test("older data is refused even on the recorded run of the recorded server")
    func sameRun() {
        #expect(!known.names(copy([0: 400, 7000: 450]) { $0.id = "100/16384/20" }))
    }

    @Test("a new record has every field that release 2.0 requires")
    func formerReader() throws {
        struct Former: Decodable {
            struct Identity: Decodable {
                let address, place, id: String
                let createdAt, table, serverStart, epoch, beat: Int
            }
            let version: Int
            let database: Identity
        }
        let record = JSON.encode(KnownDatabase(copy(), after: known))
        #expect(try JSON.decode(Former.self, from: record).version == 10)
    }

    @Test("the missing period begins where the copy has left the installation's history")
    func loss() {
        #expect(known.startOfLoss(in: copy()) == nil)
        #expect(known.startOfLoss(in: copy([0: 400, 7000: 450, 8000: 900])) == time(450))
        #expect(known.startOfLoss(in: copy([0: 3])) == time(3))
        // Another installation has used this copy since before the recorded epoch began.
        #expect(known.startOfLoss(in: copy([0: 3, 5000: 900])) == time(7))
        #expect(known.startOfLoss(in: nil) == Timestamp(milliseconds: 1))
    }
}
