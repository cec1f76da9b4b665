import CarameloChecking
import CarameloModel
import Testing

@testable import CarameloVerifier
@testable import caramelo_faults

@Suite("Chaos: generated commands")
struct GeneratorTests {
    private func commands(_ seed: UInt64, count: Int = 3_000, hasDeadLetters: Bool = true) -> [PlannedCommand] {
        var generator = Generator(seed: seed, count: count, prefix: "t", hasDeadLetters: hasDeadLetters)
        return generator.setup().flatMap(\.self) + (0..<count).map { _ in generator.next() }
    }

    @Test("depend only on the seed")
    func fromTheSeed() {
        #expect(commands(7) == commands(7))
        #expect(commands(7) != commands(8))
    }

    @Test("include every kind, and have unique message ids")
    func mixed() {
        let commands = commands(1)
        let kinds = Dictionary(grouping: commands, by: \.kind).mapValues(\.count)
        for kind in PlannedCommand.Kind.allCases { #expect(kinds[kind, default: 0] > 3, "\(kind)") }
        #expect(kinds[.request, default: 0] > commands.count / 2)
        #expect(Set(commands.map(\.id)).count == commands.count)
        let replies = commands.count(where: \.wantsReply)
        #expect(replies > 50 && replies < commands.count / 8)
    }

    @Test("want more seats than scarce flights have")
    func scarce() {
        var seats: [String: Int] = [:]
        var wanted: [String: Int] = [:]
        for planned in commands(2) {
            switch planned.command {
            case .schedule(let change): seats[change.flight] = change.seats
            case .request(let request):
                if case .text(let flight)? = request.fields["flight_id"] { wanted[flight, default: 0] += 1 }
            default: break
            }
        }
        let scarce = seats.filter { $0.key.hasPrefix("t-S") }
        #expect(scarce.count > 5)
        #expect(scarce.count { wanted[$0.key, default: 0] > $0.value } > scarce.count / 2)
    }

    @Test("cancel each request at most once, and wait only for requests that were sent")
    func cancellations() {
        var sent: Set<String> = []
        var cancelled: Set<String> = []
        for planned in commands(3) {
            switch planned.command {
            case .request, .record: sent.formUnion(planned.command.requestIDs)
            case .cancel(let id):
                #expect(cancelled.insert(id).inserted)
                if let after = planned.after { #expect(after == id && sent.contains(id)) }
            default: break
            }
        }
        #expect(cancelled.count > 100)
    }

    @Test("add no dead letters to an existing installation")
    func withoutDeadLetters() {
        for planned in commands(4, hasDeadLetters: false) {
            #expect(planned.kind != .unreadable && planned.kind != .refused)
            if planned.kind == .cancel || planned.kind == .reuse { #expect(planned.wantsReply) }
        }
    }

    @Test("include no duplicate that differs from its request, and would therefore become a dead letter")
    func duplicates() throws {
        var originals: [String: SentRequest] = [:]
        for planned in commands(4, count: 50_000, hasDeadLetters: false) {
            guard case .request(let request) = planned.command, planned.kind != .reuse else { continue }
            if planned.kind == .duplicate {
                let original = try #require(originals[request.id])
                #expect(request.duplicates(original))
            } else {
                originals[request.id] = request
            }
        }
    }

    @Test("include chains of every kind, with and without ids, names and revisions")
    func chains() {
        var generator = Generator(seed: 5, count: 0, prefix: "t")
        let chains = (0..<200).map { _ in generator.nextChain() }
        #expect(Set(chains.map(\.subject)).count == chains.count)
        let links = chains.flatMap(\.links)
        #expect(Set(links.map(PlannedCommand.Kind.init)) == [.request, .change, .comment, .cancel, .set, .schedule])
        let changes = links.compactMap { if case .change(let change) = $0.command { change } else { nil } }
        #expect(Set(changes.map { $0.revision == nil }).count == 2)
        #expect(Set(links.map { $0.messageID == nil }).count == 2)
        #expect(Set(chains.map(\.isNamed)).count == 2)
    }
}
