import CarameloAMQP
import CarameloClient
import CarameloContract
import CarameloSupport
import Testing

/// Backlogs of letters that exceed the service's memory limit.
extension DeadLetterTests {
    @Test(
        "letters wait while the memory is full, and are stored when others are resolved; none is lost")
    func memoryLimit() async throws {
        // The first letter already takes 2 MiB. The third MiB holds about 3,300 letters.
        try await TestSystem.with(["dead-letter"], environment: ["DEAD_LETTER_MEMORY": "3"], isLong: true) { system in
            let letters = (0..<5_000).map {
                makeLetter(Array("no JSON \($0)".utf8), id: "m\($0)", reason: "not_json_object")
            }
            try await system.client.publish(letters, timeout: .hang)
            var kept = 0
            try await eventually("all are kept, or wait") {
                let queue = try await system.broker("GET", "queues/\(system.name)/retry.1min") as? [String: Any]
                kept = try await count(system)
                return kept + (queue?["messages"] as? Int ?? 0) == 5_000
            }
            #expect(3_000..<4_500 ~= kept)
            _ = try await command(system, "discard", "--reason", "not_json_object", "--why", "a test")
            // The delay is a minute here, and resolved letters expire after three seconds.
            try await eventually("the others") { try await count(system) == 5_000 - kept }
        }
    }

    @Test("delayed letters are limited in bytes, including headers; further letters stay in their queue")
    func backpressure() async throws {
        try await TestSystem.with(["dead-letter"], environment: ["DEAD_LETTER_MEMORY": "3"], isLong: true) { system in
            func waiting(in queue: String) async throws -> Int {
                let state = try await system.broker("GET", "queues/\(system.name)/\(queue)") as? [String: Any]
                return state?["messages"] as? Int ?? 0
            }
            let small = (0..<5_000).map { makeLetter(Array("no JSON \($0)".utf8), id: "m\($0)", reason: "small") }
            try await system.client.publish(small, timeout: .hang)
            try await eventually("all are kept, or wait") {
                try await count(system) + waiting(in: "retry.1min") == 5_000
            }
            let kept = try await count(system)

            let padding = String(repeating: "x", count: 100_000)
            let large = (0..<60).map {
                ClientMessage(
                    "booking-intake.requests", Array("no JSON".utf8), to: "dead-letters", messageID: "large\($0)",
                    headers: ["caramelo-reason": .text("large"), "padding": .text(padding)])
            }
            try await system.client.publish(large, timeout: .hang)
            let service = try #require(system.replicas(of: "dead-letter").first)
            try await eventually("it says so") { try await service.ask("/readyz").body.contains("it is full") }
            // At most 31 of the 60 large letters fit into 3 MiB.
            try await eventually("the others stay") { try await waiting(in: "dead-letters") >= 29 }

            _ = try await command(system, "discard", "--reason", "small", "--why", "a test")
            try await eventually("none is lost") { try await count(system) == 5_000 - kept + 60 }
            try await eventually("it is ready") { try await service.ask("/readyz").status == 200 }
        }
    }

    @Test("duplicates of an open letter take no space in the store")
    func duplicates() async throws {
        try await TestSystem.with(["dead-letter"]) { system in
            let letter = makeLetter(Array("a repeated body".utf8), id: "same", reason: "not_json_object")
            try await system.client.publish([letter], timeout: .hang)
            try await eventually("it is kept") { try await count(system) == 1 }
            let last = makeLetter(Array("the last body".utf8), reason: "not_json_object")
            try await system.client.publish(Array(repeating: letter, count: 1_000) + [last], timeout: .hang)
            try await eventually("all are handled") { try await count(system) == 2 }
            await system.endServices()
            let service = try system.start("dead-letter")
            try await eventually("the store is read") { service.logged.contains("the store has been loaded") }
            let entries = try #require(service.logged.firstMatch(of: /entries\D+(\d+)/).flatMap { Int($0.1) })
            #expect(entries < 100)
        }
    }
}
