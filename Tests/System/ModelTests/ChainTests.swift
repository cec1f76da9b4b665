import CarameloModel
import Testing

@Suite("Oracle: chains")
struct ChainTests {
    private let request = Sample.request("a")

    /// A chain of a request and the given commands, each with its own message id.
    private func chain(_ commands: [Command], replies: [Reply]? = nil) -> SentChain {
        let links = ([.request(request)] + commands).enumerated().map { index, command in
            Chain.Link(command, messageID: "m\(index)", wantsReply: index > 0 && replies != nil)
        }
        var sent = SentChain(Chain("a", links, isNamed: true))
        for (index, reply) in (replies ?? []).enumerated() { sent.replies[index + 1] = reply }
        return sent
    }

    private func named(_ name: String, email: String = "juan@example.com") -> Details {
        Details(name: name, email: email)
    }

    /// Checks a chain, given its booking's `booking.changed` events. The last event has the booking's final state.
    private func check(
        _ sent: SentChain, _ changes: [Details], isCancelled: Bool = false
    ) -> (kinds: [Difference.Kind], oracle: Oracle) {
        let confirmed = Sample.confirmed(request)
        let outcomes = Outcomes(decided: confirmed, cancelled: isCancelled ? confirmed.cancelled : nil)
        var trace = Trace()
        trace.details = changes.last ?? named("Juan Pérez")
        trace.changes = changes
        var phase = Phase(outcomes: ["a": outcomes])
        phase.chains = [sent]
        phase.traces = ["a": trace]
        var oracle = Oracle(rules: Rules())
        let kinds = oracle.check(phase).map(\.kind)
        return (kinds, oracle)
    }

    private func renaming(_ names: String...) -> [Command] { names.map { .correct("a", name: $0) } }

    @Test("requires the events in order, even if the final state is correct")
    func events() {
        let sent = chain(renaming("A", "B", "C", "A"))
        #expect(check(sent, ["A", "B", "C", "A"].map { named($0) }).kinds == [])
        #expect(check(sent, ["A", "C", "B", "A"].map { named($0) }).kinds == [.misordered])
        #expect(check(sent, ["A", "B", "C", "B", "A"].map { named($0) }).kinds != [])
    }

    @Test("a change waits for its booking")
    func waiting() {
        let sent = chain(renaming("A"), replies: [.refused("not_confirmed")])
        #expect(check(sent, []).kinds == [.misordered])
        #expect(check(chain(renaming("A"), replies: [.done]), []).kinds == [.lost])
    }

    @Test("counts revisions for each field")
    func revisions() {
        let commands: [Command] = [
            .correct("a", name: "A", revision: 2), .change(SentChange("a", named("B", email: "b@b"), revision: 1)),
            .correct("a", name: "C", revision: 2), .correct("a", name: "A", revision: 2),
        ]
        let sent = chain(commands, replies: [.done, .done, .refused("invalid_request"), .superseded])
        #expect(check(sent, [named("A"), named("A", email: "b@b")]).kinds == [])
        #expect(check(sent, [named("A")]).kinds == [.lost])
    }

    @Test("a repeated change gets the reply repeated, and undoes nothing")
    func repeated() {
        var sent = chain(renaming("A", "B"), replies: [.done, .done, .repeated])
        sent.chain.links.append(sent.chain.links[1])
        sent.confirmed += 1
        #expect(check(sent, [named("A"), named("B")]).kinds == [])
        #expect(check(sent, [named("A"), named("B"), named("A")]).kinds != [])
        sent.replies[3] = .done
        #expect(check(sent, [named("A"), named("B")]).kinds == [.unexpected])
    }

    @Test("a cancellation must not overtake a change")
    func passing() {
        let sent = chain([.correct("a", name: "A"), .cancel("a")])
        let inOrder = check(sent, [named("A")], isCancelled: true)
        #expect(inOrder.kinds == [] && inOrder.oracle.deadLetters.isEmpty)
        #expect(check(sent, [], isCancelled: true).kinds == [.misordered])
        #expect(check(sent, [named("A")]).kinds == [.misordered])
    }

    @Test("copies from a lost channel may arrive late, but not before the confirmed links")
    func resent() {
        var sent = chain(renaming("A", "B", "C"))
        sent.resentFrom = 2
        #expect(check(sent, ["A", "C", "B"].map { named($0) }).kinds == [])
        #expect(check(sent, ["B", "A", "C"].map { named($0) }).kinds == [.misordered])
        #expect(check(sent, ["A", "B", "C", "B"].map { named($0) }).kinds != [])
    }

    @Test("a repeated change of a fare undoes nothing", arguments: [1, 2])
    func repeatedFare(stored: Int) {
        let fares = (0...2).map { Fare(base: $0, tax: 0, petTax: 0) }
        let links = [1, 2, 1].map { Chain.Link(.set(DestinationChange("X", fares[$0])), messageID: "m\($0)") }
        var phase = Phase()
        phase.chains = [SentChain(Chain("X", links))]
        phase.traces["X", default: Trace()].fare = fares[stored]
        var oracle = Oracle()
        #expect(oracle.check(phase).isEmpty == (stored == 2))
    }

    @Test("the last fare stays, unless it has an older revision", arguments: [(nil, 2), (1, 1)] as [(Int?, Int)])
    func fares(revision: Int?, expected: Int) {
        let fares = (0...2).map { Fare(base: $0, tax: 0, petTax: 0) }
        let changes = [
            DestinationChange("X", fares[1], revision: 2), DestinationChange("X", fares[2], revision: revision),
        ]
        for stored in 1...2 {
            var phase = Phase()
            phase.chains = [SentChain(Chain("X", changes.map { Chain.Link(.set($0)) }))]
            phase.traces["X", default: Trace()].fare = fares[stored]
            var oracle = Oracle()
            #expect(oracle.check(phase).isEmpty == (stored == expected))
        }
    }
}
