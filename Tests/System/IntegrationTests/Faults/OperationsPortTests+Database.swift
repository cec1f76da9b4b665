import CarameloSupport
import Foundation
import Testing

extension OperationsPortTests {
    @Test("/readyz reports that PostgreSQL is down or hangs, even if the service is idle")
    func idle() async throws {
        try await PrivateServers.with("idle", only: "postgres") { privateServers in
            try await TestSystem.with(["booking-intake"], servers: privateServers.servers) { system in
                let intake = system.replicas(of: "booking-intake")[0]
                for (failure, repair) in [("pause", "resume"), ("kill", "start")] {
                    try await privateServers.act(failure, "postgres")
                    try await eventually("it is not ready after \(failure)") {
                        let ready = try await intake.get("readyz")
                        return ready.status == 503 && ready.body.contains("PostgreSQL: ")
                    }
                    #expect(try await intake.get("livez").status == 200)
                    try await privateServers.act(repair, "postgres")
                    try await system.ready()
                }
            }
        }
    }
}
