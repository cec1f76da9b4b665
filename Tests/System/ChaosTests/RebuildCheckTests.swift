import Testing

@testable import CarameloVerifier
@testable import caramelo_faults

@Suite("Chaos: rebuilds of the statistics")
struct RebuildCheckTests {
    @Test(
        "are findings unless a fault can have lost data",
        arguments: [
            ("checkpoints are missing", Fault.redisRestarted, 1), ("checkpoints are missing", .redisWiped, 0),
            ("chunk 12 differs after a recount", .kill, 1), ("chunk 12 differs", .kill, 0),
            ("Redis is empty", .kill, 0),
        ])
    func findings(reason: String, fault: Fault, count: Int) {
        let log = "started\nreason=\(reason) [CarameloStats] figures are being rebuilt\n"
        #expect(RebuildCheck.findings(inLog: log, after: [fault]).count == count)
    }
}
