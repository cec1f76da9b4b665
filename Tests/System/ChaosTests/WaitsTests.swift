import CarameloHTML
import CarameloSupport
import Foundation
import Testing

@testable import CarameloVerifier
@testable import caramelo_faults

@Suite("Chaos: waits of bookings")
struct WaitsTests {
    private var verdict: Verdict {
        var verdict = Verdict(setup: .init(seed: 1, seconds: 60, replicas: 2, rate: 5, faults: [], deployment: nil))
        verdict.timeline.faults = [
            .init(fault: "cut-off", target: "a", begins: 10.5, ends: 20.2),
            .init(fault: "kill", target: "b", begins: 20.1, ends: 20.1),
            .init(fault: "cut-off", target: "c", begins: 20.8, ends: 30),
        ]
        verdict.timeline.seconds = Array(repeating: .init(), count: 41)
        let waits: [(Double, Double)] = [(1, 0.02), (10.2, 12), (15, 10), (20.5, 1.5), (25, 1), (40, 2)]
        verdict.recordWaits(waits.map { Latencies.Sample(begun: $0, seconds: $1) })
        return verdict
    }

    @Test("are counted for the run, and for each fault")
    func counts() {
        #expect(verdict.waits == Waits(bookings: 6, over1s: 4, over10s: 1, longest: 12))
        #expect(verdict.timeline.faults.map { $0.waits?.longest } == [12, 1.5, 1.5])
    }

    @Test("grow in the timeline for as long as a booking waits")
    func timeline() {
        let waits = verdict.timeline.seconds.map { $0.longestWait?.rounded() }
        #expect([9, 10, 16, 22, 23, 27].map { waits[$0] } == [nil, 1, 7, 12, 9, nil])
    }

    @Test("count once for a kind of fault, although two faults share a second")
    func kinds() {
        #expect(verdict.waitsByFault["cut-off"] == Waits(bookings: 4, over1s: 3, over10s: 1, longest: 12))
        #expect(verdict.waitsByFault["kill"] == Waits(bookings: 1, over1s: 1, over10s: 0, longest: 1.5))
    }

    @Test("are in the report and in its JSON")
    func reported() throws {
        #expect(verdict.waits.sentence == "4 of 6 bookings waited over 1 s, 1 over 10 s, the longest 12 s")
        let cells = verdict.tableOfWaits.html.markup.matches(of: /<td class="number">([^<]*)</).map { String($0.1) }
        #expect(cells == ["4", "3", "1", "12 s", "1", "1", "0", "1.5 s"])
        let json = try JSONSerialization.jsonObject(with: JSONEncoder().encode(verdict)) as? [String: Any]
        let waits = try #require(json?["waits"] as? [String: Any])
        #expect(waits.keys.sorted() == ["bookings", "longest", "over10s", "over1s", "unfinished"])
    }
}
