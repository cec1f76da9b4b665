import CarameloAMQP
import CarameloClient
import CarameloContract
import CarameloSupport
import Foundation
import Testing

extension RebuildTests {
    @Test("runs on demand, with the current settings for candies")
    func onDemand() async throws {
        try await TestSystem.with(Self.services) { system in
            try await system.load("a", 200)
            try await system.waitUntilSettled(200)
            try await system.expectExactStatistics()
            try system.crash("candy-accounting", environment: ["CANDY_COST": "1"])
            try await system.holdingRebuilds { () async throws in
                #expect(try await system.stats("rebuild", "--no-wait").status == 0)
                #expect(try await system.report().rebuilding == true)
            }
            try await eventually("the rebuild has ended") { try await system.report().rebuilding == nil }
            let report = try await system.report()
            let expected = try await system.expectedReport()
            #expect(report.totalCollected == expected.totalCollected)
            #expect((report.candies.count, report.candies.cost) == (expected.candies.count, expected.candies.count))
        }
    }
}
