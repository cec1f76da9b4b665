import Testing

@testable import CarameloRuntime

@Suite("The decisions about a lease")
struct LeaseStateMachineTests {
    private typealias Machine = LeaseStateMachine

    /// The actions for findings, each at a number of seconds.
    private func actions(_ findings: (Double, Machine.Finding)...) -> [Machine.Action] {
        var machine = Machine()
        let start = ContinuousClock.now
        return findings.map { machine.found($1, at: start + .seconds($0)) }
    }

    private func takeOver(_ wait: Duration, released: Int? = nil, messages: Int = 0, lost: Int = 0) -> Machine.Action {
        .takeOver(unusedFor: wait, released: released, messages: messages, lostConsumers: lost)
    }

    private let zeros = Machine.Finding.counts(messages: 0, consumers: 0)

    @Test("two zeros don't take the lease from a consumer that renews it")
    func unprovenCounts() {
        #expect(actions((0, zeros)) == [takeOver(Machine.expiry)])
        #expect(Machine.expiry > Machine.renewalInterval * 3)
        #expect(actions((0, .counts(messages: 3, consumers: 0))) == [takeOver(Machine.minTerm, messages: 3)])
        #expect(actions((0, .unknown)) == [.wait])
    }

    @Test("a replica follows its own term at once only after it has released that term")
    func ownTerm() {
        #expect(actions((0, .released(term: 7)), (1, zeros)).last == takeOver(Machine.expiry, released: 7))
        #expect(actions((0, .idle(term: 7, delivered: 1)), (1, zeros)).last == takeOver(Machine.expiry))
    }

    @Test("a counted consumer is replaced only after 150 s, which is checked every 10 s")
    func abandonment() {
        let taken = Machine.Finding.counts(messages: 0, consumers: 1)
        let attempt = takeOver(.seconds(150), lost: 1)
        let found = actions((0, taken), (149, taken), (151, taken), (155, taken), (162, taken))
        #expect(found == [.wait, .wait, attempt, .wait, attempt])
        #expect(actions((0, taken), (100, .unknown), (101, taken), (200, taken)).last == .wait)
    }

    @Test("fingerprints are deleted once, after an uninterrupted idle time")
    func fingerprints() {
        let idle = Machine.Finding.idle(term: 2, delivered: 5)
        let found = actions((0, idle), (0.1, idle), (0.5, idle), (1, idle))
        #expect(found == [.readFingerprints, .wait, .forgetFingerprints(term: 2), .wait])
        #expect(actions((0, idle), (1, .idle(term: 2, delivered: 6))).last == .readFingerprints)
        #expect(actions((0, idle), (1, .unknown), (2, idle)).last == .readFingerprints)
    }
}
