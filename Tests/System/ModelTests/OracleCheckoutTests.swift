import CarameloChecking
import CarameloModel
import Testing

/// All histories are about a flight with one seat, whose fare rises during the phase. Times are in seconds.
@Suite("Oracle: checkouts")
struct OracleCheckoutTests {
    private static let fare = Fare(base: 25_000_000, tax: 1_250_000, petTax: 4_000_000)
    private static let raised = Fare(base: 25_500_000, tax: 1_250_000, petTax: 4_000_000)
    private static let granted = HoldReply.granted(seats: ["F": 1], fares: ["F": fare], expires: 0)
    private let firm = Sample.request("r", ["flight_id": .text("F"), "expected_total": .integer(26_250_000)])
    private let plain = Sample.request("r", ["flight_id": .text("F")])

    private func period(_ seconds: ClosedRange<Int>) -> ClosedRange<Int> {
        seconds.lowerBound * 1_000_000_000...seconds.upperBound * 1_000_000_000
    }

    private func holder(
        _ times: ClosedRange<Int> = 0...1, _ reply: HoldReply = granted, release: ClosedRange<Int>? = nil
    ) -> Checkout {
        var hold = Checkout.Hold(["F": 1], seconds: 100, period: period(times), reply: reply)
        hold.release = release.map(period)
        return Checkout(id: "h", hold: hold)
    }

    private func buyer(_ request: SentRequest, _ times: ClosedRange<Int>, as holder: Checkout? = nil) -> Checkout {
        Checkout(id: "b", hold: holder?.hold, purchase: .init([request], period: period(times)))
    }

    private func confirmed(at fare: Fare = fare) -> Outcome {
        var outcome = Sample.confirmed(plain)
        outcome.amounts = plain.amounts(at: fare)
        return outcome
    }

    private func priceChanged(to total: Int) -> Outcome {
        var outcome = Sample.rejected(plain, "price_changed")
        outcome.currentTotal = total
        return outcome
    }

    private var full: Outcome { Sample.rejected(plain, "flight_full") }

    private func scheduled() -> Oracle {
        var oracle = Oracle()
        #expect(oracle.check([(.schedule(Sample.flight(1)), .done)]).isEmpty)
        return oracle
    }

    private func findings(_ checkouts: [Checkout], _ outcome: Outcome? = nil) -> Set<Difference.Kind> {
        var oracle = scheduled()
        var change = Sample.flight(1)
        change.baseFare = Self.raised.base
        let requests = checkouts.flatMap { $0.purchase?.requests ?? [] }.map { IssuedCommand(.request($0)) }
        var phase = Phase([IssuedCommand(.schedule(change))] + requests, outcomes: ["r": Outcomes(decided: outcome)])
        phase.checkouts = checkouts
        return Set(oracle.check(phase).map(\.kind))
    }

    @Test("sold and held seats never exceed the flight's seats")
    func oversold() {
        #expect(findings([holder(), holder(2...3)]) == [.oversold])
        #expect(findings([holder(release: 8...9), buyer(plain, 2...3)], confirmed()) == [.oversold])
        #expect(findings([buyer(plain, 0...1), holder(2...3)], confirmed()) == [.oversold])
        // The hold may have been released or may have expired before the delayed reply.
        #expect(findings([holder(release: 8...20), buyer(plain, 2...9)], confirmed()).isEmpty)
        #expect(findings([holder(0...90), buyer(plain, 91...101)], confirmed()).isEmpty)
    }

    @Test("a valid hold gives its seat at its fare")
    func honoured() {
        let inTime = [buyer(firm, 2...3, as: holder())]
        #expect(findings(inTime, confirmed()).isEmpty)
        #expect(findings(inTime, full) == [.dishonoured])
        #expect(findings(inTime, priceChanged(to: 26_750_000)) == [.dishonoured])
        #expect(findings([buyer(plain, 2...3, as: holder())], confirmed(at: Self.raised)) == [.dishonoured])
        #expect(findings([buyer(firm, 2...101, as: holder())], priceChanged(to: 26_750_000)).isEmpty)
        #expect(findings([buyer(firm, 4...5, as: holder(release: 2...3))], priceChanged(to: 26_750_000)).isEmpty)
    }

    @Test("a request is never confirmed at a price other than its expected total")
    func firmPrice() {
        #expect(findings([buyer(firm, 0...1)], confirmed(at: Self.raised)).contains(.mispriced))
        #expect(findings([buyer(plain, 0...1)], confirmed(at: Self.raised)).isEmpty)
        #expect(findings([buyer(firm, 0...1)], priceChanged(to: 26_250_000)) == [.unexpected])
        let free = HoldReply.granted(seats: ["F": 1], fares: ["F": Fare(base: 0, tax: 0, petTax: 0)], expires: 0)
        #expect(findings([holder(0...1, free)]) == [.mispriced])
    }

    @Test("a request with an ended hold never costs more than the hold")
    func endedHold() {
        let request = Sample.request("r", ["flight_id": .text("F"), "hold_id": .text("b")])
        let late = [buyer(request, 4...5, as: holder(release: 2...3))]
        #expect(findings(late, confirmed()).isEmpty)
        #expect(findings(late, priceChanged(to: 26_750_000)).isEmpty)
        #expect(findings(late, confirmed(at: Self.raised)) == [.unexpected])
    }

    @Test("a passenger cannot use a hold twice", arguments: [true, false])
    func usedHold(isRejected: Bool) {
        var oracle = scheduled()
        let again = Sample.request("r", ["flight_id": .text("F"), "hold_id": .text("h")])
        let outcome = isRejected ? Sample.rejected(again, "hold_used") : confirmed()
        var phase = Phase([IssuedCommand(.request(again))], outcomes: ["r": Outcomes(decided: outcome)])
        phase.checkouts = [holder()]
        phase.checkouts[0].repetition = "r"
        #expect(oracle.check(phase).isEmpty == isRejected)
    }

    @Test("a released or expired hold blocks no seat")
    func blocked() {
        #expect(findings([holder(release: 2...3), buyer(plain, 4...5)], full) == [.blocked])
        #expect(findings([holder(), holder(110...111, .refused("flight_full"))]) == [.blocked])
        #expect(findings([holder(release: 2...5), buyer(plain, 4...6)], full).isEmpty)
        #expect(findings([holder(0...20), holder(110...111, .refused("flight_full"))]).isEmpty)
    }

    @Test("no seat is held at the end", arguments: [0, 1])
    func heldAtTheEnd(held: Int) throws {
        let oracle = scheduled()
        var observed = Observations()
        observed.destinations = Oracle.firstDestinations
        observed.flights["F"] = .init(try #require(oracle.flights["F"]), taken: 0, held: held, free: 1 - held)
        let expected: [Difference.Kind] = held == 0 ? [] : [.blocked]
        #expect(StateComparison(oracle, observed).differences.map(\.kind) == expected)
    }

    @Test("a duplicate of a hold gets the same reply")
    func duplicate() {
        var checkout = holder()
        checkout.hold?.repliesToDuplicates = [Self.granted]
        #expect(findings([checkout]).isEmpty)
        checkout.hold?.repliesToDuplicates = [.refused("flight_full")]
        #expect(findings([checkout]) == [.duplicated])
    }
}
