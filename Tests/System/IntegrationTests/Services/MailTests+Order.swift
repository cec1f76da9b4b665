import CarameloContract
import CarameloMailServer
import CarameloSupport
import Foundation
import Testing

extension MailTests {
    @Test(
        "about a command that follows an address correction go to the new address, even behind a backlog",
        arguments: [
            ("booking.cancel", #"{"request_id": "b"}"#, "cancelled"),
            ("booking.group_cancel", #"{"group_id": "g"}"#, "cancelled"),
            ("booking.resend", #"{"request_id": "b"}"#, "resent"),
        ])
    func commandAfterCorrection(key: String, body: String, mail: String) async throws {
        let server = try MailServer()
        defer { server.stop() }
        try await TestSystem.with(["booking-intake", "pricing", "notifier"], environment: environment(server)) {
            system in
            let shop = try Shop(system, .bare)
            func waitForMail(_ kind: String) async throws {
                let sent = "SELECT count(*) FROM mails JOIN bookings ON number = booking_number"
                try await shop.wait("the mail '\(kind)' is sent") {
                    try await system.stored("\(sent) WHERE request_id = 'b' AND mail = '\(kind)'") > 0
                }
            }
            var request = SampleRequest()
            (request.id, request.email) = ("b", "wrong@example.com")
            let member = String(decoding: request.body, as: UTF8.self)
            try shop.send("booking.group", #"{"group_id": "g", "requests": [\#(member)]}"#)
            try shop.request("other")
            try await waitForMail("confirmed")
            try await shop.wait("the welcome mail is sent") {
                try server.report().mails.count { $0.to == request.email } == 2
            }
            let earlier = try server.report().mails.count

            let intake = system.replicas(of: "booking-intake")[0]
            intake.signal(SIGTERM)
            await intake.end()
            for number in 1...500 { try shop.command("comment", "other", ["text": "Comment \(number)"]) }
            let commands = [
                try shop.send("booking.change", #"{"request_id": "b", "email": "right@example.com"}"#, .withReply),
                try shop.send(key, body, .withReply),
            ]
            try system.start("booking-intake")

            try await shop.expectDone(commands)
            try await waitForMail(mail)
            let recipients = Set(try server.report().mails.dropFirst(earlier).map(\.to))
            #expect(recipients.subtracting([SampleRequest().email]) == ["right@example.com"])
        }
    }
}
