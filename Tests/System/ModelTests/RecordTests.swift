import CarameloModel
import Testing

@Suite("Oracle: records of a previous system")
struct RecordTests {
    private static let amounts = Amounts(base: 100, discount: 40, tax: 7, petTax: 0, total: 67)
    private let record = SentRecord(Sample.request("a"), confirmedAt: "2025-01-01T10:00:00Z", amounts)

    private func stored(_ change: (inout Outcome) -> Void = { _ in }) -> Outcome {
        var outcome = Sample.confirmed(record.request)
        outcome.amounts = Self.amounts
        outcome.points = 0
        change(&outcome)
        return outcome
    }

    @Test("count once with their original amounts and no points, until they are cancelled")
    func once() {
        var oracle = Oracle()
        #expect(oracle.check([(.record(record), .done), (.record(record), .done)], ["a": stored()]).isEmpty)
        #expect(oracle.check([(.record(record), .done)]).isEmpty)
        #expect(oracle.statistics()["total_collected"] == 67 && oracle.statistics()["bookings_confirmed"] == 1)
        #expect(oracle.statistics()["loyalty_points"] == 0 && oracle.statistics().customers == 1)
        // The customer is known by now, so a booking here is not the first.
        let next = Sample.request("b")
        #expect(oracle.check([(.request(next), nil)], ["b": Sample.confirmed(next, isFirst: false)]).isEmpty)
        #expect(oracle.check([(.cancel("a"), .done)], ["a": stored().cancelled]).isEmpty)
        #expect(oracle.statistics()["total_collected"] == 26_250_000)
    }

    @Test("must not have other amounts, points or outcomes")
    func wrong() {
        let changes: [(inout Outcome) -> Void] = [
            { $0.amounts?.discount = 0 }, { $0.points = 500 }, { $0.status = .rejected }, { $0.isFirst = nil },
        ]
        for change in changes {
            var oracle = Oracle()
            #expect(!oracle.check([(.record(record), .done)], ["a": stored(change)]).isEmpty)
        }
        var oracle = Oracle()
        #expect(oracle.check([(.record(record), .done)]).map(\.kind) == [.lost])
    }
}
