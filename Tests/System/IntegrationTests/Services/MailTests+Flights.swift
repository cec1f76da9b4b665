import CarameloAMQP
import CarameloClient
import CarameloContract
import CarameloMailServer
import CarameloSupport
import Foundation
import Testing

extension MailTests {
    @Test("notify each passenger once of a new departure, and of a flight's cancellation as previewed")
    func flightChanges() async throws {
        let server = try MailServer()
        defer { server.stop() }
        let settings = environment(server)
        try await TestSystem.with(["booking-intake", "pricing", "notifier"], environment: settings) { system in
            var events = try await system.client.events { _ in }.makeAsyncIterator()
            func mails(with words: String...) throws -> Int {
                try server.report().mails.count { mail in
                    words.allSatisfy { (mail.subject + mail.parts.map(\.text).joined()).contains($0) }
                }
            }
            try await system.command("flight schedule AV1 --destination Cali --departs 2100-01-01T14:00:00Z --seats 9")
            try await system.command("flight schedule AV2 --destination Cali --departs 2100-02-01T20:00:00Z --seats 1")
            for name in ["Ana", "Luis"] {
                try await system.command(
                    "request --name \(name) --age 30 --email \(name)@example.com --destination Cali --flight AV1")
            }
            // A change updates or drops any mail that is still unsent, so each step waits for its mails.
            try await eventually("the confirmations") { try mails(with: "confirmada", "1 de enero de 2100, 9:00") == 2 }
            for _ in 1...2 {
                try await system.command(
                    "flight schedule AV1 --destination Cali --departs 2100-01-02T16:30:00Z --seats 9")
            }
            try await eventually("the new departure") { try mails(with: "nueva hora de vuelo") == 2 }
            let preview = try await system.command("flight cancel AV1 --move-to AV2")
            #expect(preview.contains(/move +1 +Ana/) && preview.contains(/be cancelled +2 +Luis/), "\(preview)")
            try await system.command("flight cancel AV1 --move-to AV2 --yes")
            try await eventually("the mails") {
                try mails(with: "Ana", "AV2", "1 de febrero de 2100") == 1 && mails(with: "Luis", "cancelad") == 1
                    && mails(with: "1 de enero de 2100, 9:00", "2 de enero de 2100, 11:30") == 2
            }
            var received: Set<String?> = []
            while received.count < 3 { received.insert(await events.next()?.event) }
            #expect(received == ["booking.confirmed", "booking.changed", "booking.cancelled"])
        }
    }
}
