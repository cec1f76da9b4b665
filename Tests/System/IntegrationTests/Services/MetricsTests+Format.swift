import CarameloSupport
import Foundation
import Testing

extension MetricsTests {
    @Test(
        "have descriptions, and pass promtool's checks",
        .enabled("needs promtool (Debian: prometheus)") {
            try await run("/bin/sh", ["-c", "command -v promtool"]).status == 0
        })
    func format() async throws {
        try await TestSystem.with { system in
            var raw = try RawChannel(system.amqpURL)
            try raw.listen("outcomes", to: "booking_notifications")
            try raw.publish(SampleRequest().body, key: "booking.request")
            try raw.publish(Array("no JSON".utf8), key: "booking.request")
            _ = try raw.take(1)
            _ = try await system.report()
            for service in TestSystem.services {
                let text = try await system.replicas(of: service)[0].get("metrics").body
                func names(_ prefix: String) -> [Substring] {
                    text.split(separator: "\n").filter { $0.hasPrefix(prefix) }.map { $0.split(separator: " ")[2] }
                }
                #expect(names("# TYPE ").count > 5)
                #expect(names("# TYPE ") == names("# HELP "), "\(service)")
                let file = TestEnvironment.folder + "/services/\(system.name)/\(service).metrics"
                try text.appending("\n").write(toFile: file, atomically: true, encoding: .utf8)
                let checked = try await run(
                    "/bin/sh", ["-c", "promtool check metrics <\(file)"])
                #expect(checked.status == 0, "\(service): \(checked.output)\(checked.errors)")
            }
        }
    }
}
