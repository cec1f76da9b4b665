import CarameloContract
import CarameloRandom
import Testing

@testable import CarameloBookingIntake

/// Plays random histories of copies, failures and sales. The model knows which server has which writes, and judges the
/// rule by those writes alone. `CARAMELO_TEST_SEED` repeats a run.
@Suite("The admission of databases in random histories") struct AdmissionModelTests {
    @Test("no database that lacks an older write is admitted, and no standby within the limit is refused")
    func histories() throws {
        var (followed, refused) = (0, 0)
        for offset: UInt64 in 0..<150 {
            var world = World(seed: SeededGenerator.seed + offset)
            for _ in 1...60 {
                world.step()
                try world.judgeAllServers()
            }
            followed += world.toleratedLosses
            refused += world.refusals
        }
        #expect(followed > 100 && refused > 100)
    }
}

private struct Write: Hashable {
    enum Kind { case sale, epoch, staging }

    let id: Int
    let kind: Kind
    /// The installation's seconds of use up to and including this write. A sale takes one second.
    let second: Int
}

private struct Server {
    var address: String
    var isUp = true
    var run = 0
    var timeline = 0
    /// The run and the timeline in which the current epoch began.
    var lineage = (run: 0, timeline: 0)
    var periods = [DatabaseHistory.Period(epoch: 0, isReplacement: false, lastBeat: 0, end: .earliest)]
    var writes: [Write] = []

    var history: DatabaseHistory {
        let current = periods[periods.count - 1]
        let identity = DatabaseIdentity(
            address: address, createdAt: 1, cluster: "1", place: "1/public", table: 1, serverStart: run, id: "\(run)",
            epoch: current.epoch, beat: current.lastBeat)
        return DatabaseHistory(identity: identity, periods: periods)
    }
}

private struct World {
    private(set) var toleratedLosses = 0
    private(set) var refusals = 0

    private let seed: UInt64
    private var random: SeededGenerator
    private var servers = [Server(address: "db0")]
    private var known: KnownDatabase
    /// The writes of the database that the installation has last used.
    private var writes: [Write] = []
    /// The last write at the time of the latest failover or adoption.
    private var turn: Write?
    private var seconds = 0
    private var lastID = 0

    init(seed: UInt64) {
        self.seed = seed
        random = SeededGenerator(seed: seed)
        known = KnownDatabase(servers[0].history, after: nil)
    }

    private var inUse: Int? { servers.firstIndex { $0.isUp && known.names($0.history) } }

    mutating func step() {
        let (any, other) = (pick(0..<servers.count), pick(0..<servers.count))
        switch pick(0..<20) {
        case 0..<7: for _ in 0...pick(0..<5) { sell() }
        case 7..<10:
            // A snapshot, or a standby that receives nothing more. It may be promoted.
            var copy = started(servers[inUse ?? any], isPromoted: pick(0..<2) == 0)
            copy.address = "db\(pick(1..<6))"
            if copy.address != known.database.address {
                servers = servers.filter { $0.address != copy.address } + [copy]
            }
        case 10..<13: servers[inUse ?? any].isUp = false
        case 13..<16: servers[any] = started(servers[any], isPromoted: false)
        case 16:
            // A restore behind the same address.
            let address = servers[any].address
            servers[any] = started(servers[other], isPromoted: pick(0..<2) == 0)
            servers[any].address = address
        case 17, 18:
            guard any != inUse, servers[any].isUp else { return }
            beginEpoch(on: any)
            for _ in 0...pick(0..<15) { beat(on: any, .staging) }
        default: if servers[any].isUp { use(any, isAdopted: true) }
        }
    }

    /// Checks the verdict on each server, and lets a replica with some of them in its URL look for a database.
    mutating func judgeAllServers() throws {
        let hint: Comment = "CARAMELO_TEST_SEED=\(seed)"
        for server in servers {
            let own = Set(server.writes)
            let missing = writes.filter { $0.kind != .staging && !own.contains($0) }
            let hasTurn = turn.map(own.contains) ?? true
            if known.difference(of: server.history) == nil {
                let limit = KnownDatabase.maxMissingBeats + KnownDatabase.beatsPerRecord
                try #require(hasTurn && missing.count { $0.kind == .sale } < limit, hint)
            } else {
                refusals += 1
                try #require(!hasTurn || missing.contains { $0.second <= seconds - 10 }, hint)
            }
        }
        let listed = servers.indices.filter { servers[$0].isUp && ($0 == inUse || pick(0..<3) == 0) }
        guard let chosen = known.choose(among: listed.map { servers[$0].history }) else { return }
        let index = try #require(listed.first { servers[$0].history == chosen })
        if let inUse { try #require(index == inUse, hint) } else { use(index, isAdopted: false) }
    }

    private mutating func use(_ index: Int, isAdopted: Bool) {
        let latest = writes.last.flatMap(servers[index].writes.firstIndex)
        if !isAdopted, latest == nil { toleratedLosses += 1 }
        beginEpoch(on: index)
        if isAdopted { beat(on: index, .sale) }
        let server = servers[index]
        let wasPromoted = server.periods.contains { $0.isReplacement && $0.epoch > known.database.epoch }
        if isAdopted || wasPromoted || server.address != known.database.address { turn = server.writes.last }
        writes = server.writes
        known = KnownDatabase(server.history, after: known, isAdopted: isAdopted)
    }

    private mutating func sell() {
        guard let index = inUse else { return }
        beat(on: index, .sale)
        writes = servers[index].writes
        let history = servers[index].history
        if known.isOutdated(by: history) { known = KnownDatabase(history, after: known) }
    }

    private mutating func started(_ server: Server, isPromoted: Bool) -> Server {
        var server = server
        (server.isUp, server.run) = (true, newID())
        if isPromoted { server.timeline = newID() }
        return server
    }

    /// As in the database, the first heartbeat of an epoch is far ahead after a long pause.
    private mutating func beginEpoch(on index: Int) {
        var server = servers[index]
        guard server.lineage.run != server.run else { return }
        server.periods.append(
            .init(
                epoch: newID(), isReplacement: server.lineage.timeline != server.timeline,
                lastBeat: server.history.identity.beat + pick(1..<200), end: .earliest))
        server.lineage = (server.run, server.timeline)
        server.writes.append(Write(id: newID(), kind: .epoch, second: seconds))
        servers[index] = server
    }

    private mutating func beat(on index: Int, _ kind: Write.Kind) {
        if kind == .sale { seconds += 1 }
        let write = Write(id: newID(), kind: kind, second: seconds)
        servers[index].periods[servers[index].periods.count - 1].lastBeat += 1
        servers[index].writes.append(write)
    }

    private mutating func newID() -> Int {
        lastID += 1
        return lastID
    }

    private mutating func pick(_ range: Range<Int>) -> Int { .random(in: range, using: &random) }
}
