import CarameloModel
import Testing

@testable import CarameloVerifier
@testable import caramelo_faults

@Suite("Chaos: times of outcomes and updates")
struct OutcomeTimeTests {
    @Test("have percentiles")
    func percentiles() throws {
        let latency = try #require(Verdict.Latency(ofTimes: (1...1000).map { (1, Double($0)) }))
        #expect((latency.p50, latency.p99, latency.longest, latency.worstP99) == (500, 990, 1000, 990))
        let one = try #require(Verdict.Latency(ofTimes: [(7, 3)]))
        #expect((one.p50, one.p99, one.longest, one.worstP99) == (3, 3, 3, 3))
        #expect(Verdict.Latency(of: []) == nil)
    }

    @Test("include the p99 of the worst ten seconds")
    func worstTenSeconds() throws {
        let fast = (0..<1000).map { (begun: Double($0) / 10, seconds: 0.1) }
        let slow = (0..<5).map { (begun: 40 + Double($0), seconds: 3.0) }
        let latency = try #require(Verdict.Latency(ofTimes: fast + slow))
        #expect((latency.p99, latency.worstP99) == (0.1, 3))
    }

    @Test("end with the first outcome of a request")
    func firstOutcome() throws {
        let latencies = Latencies(TimelineRecorder())
        latencies.end("unknown", isConfirmed: true)
        for _ in 1...2 {
            latencies.begin(.request(SentRequest(id: "a", fields: [:])))
            latencies.end("a", isConfirmed: true)
        }
        #expect(latencies.samples(missing: ["a"]).map(\.isUnfinished) == [false])
    }

    @Test("cover each booking of a group and of an exchange, also if its outcome is missing")
    func everyBooking() {
        let latencies = Latencies(TimelineRecorder())
        let requests = ["a", "b", "c", "d"].map { SentRequest(id: $0, fields: [:]) }
        latencies.begin(.group(SentGroup(id: "g", Array(requests[..<2]))))
        latencies.begin(.trip(.exchange(Array(requests[2...]))))
        latencies.begin(.cancel("e"))
        for id in ["a", "c", "e"] { latencies.end(id, isConfirmed: true) }
        #expect(latencies.samples(missing: ["b"]).map(\.isUnfinished) == [false, false, true])
    }

    private func findings(maxP99: Double? = nil) -> [String] {
        let setup = Verdict.Setup(
            seed: 1, seconds: 60, replicas: 2, rate: 1_000, faults: [], deployment: nil,
            rollout: .init(signal: "sigterm", rounds: 2, from: nil))
        var verdict = Verdict(setup: setup)
        verdict.handovers = [
            .init(replica: "stats/0", ending: 25, starting: 100), .init(replica: "pricing/0", ending: 1, starting: nil),
        ]
        verdict.latency = Verdict.Latency(ofTimes: [(0, 2.5)])
        verdict.checkTimes(maxP99: maxP99)
        return verdict.findings.map { "\($0.kind) \($0.subject)" }
    }

    @Test("are findings if they are too long")
    func limits() {
        #expect(findings() == ["slow pricing/0"])
        #expect(findings(maxP99: 2.5) == ["slow pricing/0"])
        #expect(findings(maxP99: 2.4) == ["slow pricing/0", "slow outcomes"])
    }

    @Test("silence counts only while a request waits, and only a confirmation ends it") func silence() {
        let rejections = (1...14).map { Latencies.Sample(begun: Double($0), seconds: 0.1, isConfirmed: false) }
        #expect(Verdict.Latency(of: rejections + [.init(begun: 0, seconds: 15)])?.longestSilence == 15)
        #expect(Verdict.Latency(ofTimes: [(0, 1), (50, 2)])?.longestSilence == 2)
        #expect(Verdict.Latency(ofTimes: [(0, 10), (3, 1), (6, 1)])?.longestSilence == 4)
    }
}

extension Verdict.Latency {
    /// The summary of confirmed bookings with these start times and waits.
    init?(ofTimes times: [(begun: Double, seconds: Double)]) {
        self.init(of: times.map { Latencies.Sample(begun: $0.begun, seconds: $0.seconds) })
    }
}
