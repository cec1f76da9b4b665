import CarameloAMQP
import CarameloContract
import CarameloRuntime
import CarameloSupport
import Testing

@testable import CarameloBookingIntake

@Suite("Mails in booking-intake", .enabled(if: TestEnvironment.hasDatabases, "\(TestEnvironment.databaseHint)"))
struct ResendTests {
    @Test("booking.resend requests a mail with the booking's current state, with an id for each command")
    func resend() async throws {
        try await Intake.with { intake in
            let request = SampleRequest()
            try await intake.book(request)
            try await intake.handle(request.command("booking.change", #""email": "new@example.com""#))
            let command = request.command("booking.resend")
            var retried = command
            retried.attempts = 1
            var dispositions: [Disposition] = []
            for message in [command, retried, request.command("booking.resend")] {
                dispositions.append(try await intake.handle(message))
            }
            #expect(try dispositions.map { try $0.answer() } == [.done, .repeated, .done])
            let mails = try dispositions.flatMap(\.messages).bodies("mail.requested", as: MailRequest.self)
            var booking = try await intake.booking(request)
            // The points belong to the former address.
            booking.loyaltyPoints = nil
            #expect(mails.map(\.booking) == [booking, booking] && booking.email == "new@example.com")
            #expect(mails[0].id != mails[1].id)
        }
    }

    @Test("booking.resend refuses what can't be mailed, and never mails an unregistered destination")
    func refusals() async throws {
        try await Intake.with { intake in
            var requests = (0..<6).map { _ in SampleRequest() }
            try await intake.handle(requests[1].message)
            requests[2].email = "none"
            requests[3].email = "erased@example.com"
            requests[5].destination = "Visit example.com"
            for index in [2, 3, 5] { try await intake.book(requests[index]) }
            try await intake.handle(SampleMessage("customer.forget", #"{"email": "erased@example.com"}"#))
            requests[4].more = """
                , "confirmed_at": "2020-01-01T00:00:00Z", "base_fare": 100, "discount": 0, "tax": 5, "pet_tax": 0
                """
            try await intake.handle(SampleMessage("booking.record", requests[4].body))
            let dispositions = try await intake.handle(requests.map { $0.command("booking.resend") })
            // The first booking is unknown and the second is pending, so their commands wait.
            #expect(dispositions[0].isStored && dispositions[1].isStored)
            let codes = try dispositions.dropFirst(2).map { try $0.answer().code }
            #expect(codes == ["not_confirmed", "erased", "not_confirmed", nil])
            let mails = try dispositions.flatMap(\.messages).bodies("mail.requested", as: MailRequest.self)
            #expect(mails.map(\.booking.requestID) == [requests[5].id] && mails[0].booking.destination == nil)
            #expect(try await intake.history(requests[4]).steps.map(\.reason) == ["recorded"])
        }
    }

    @Test("a mail report for a known booking is stored once, and shows the recipient if that is certain")
    func reports() async throws {
        try await Intake.with { intake in
            let request = SampleRequest()
            let booking = try await intake.book(request)
            try await intake.execute(
                "UPDATE bookings SET accepted_at = now() - interval '1 hour', settled_at = now() - interval '1 hour'")
            try await intake.handle(request.command("booking.change", #""email": "new@example.com""#))
            func report(_ requestID: String, _ mail: String, after seconds: Int, _ reason: String?) -> MailReport {
                MailReport(
                    bookingNumber: booking.bookingNumber, requestID: requestID, id: mail, mail: mail,
                    at: booking.occurredAt.advanced(bySeconds: seconds), reason: reason)
            }
            let reports = MailReports(mails: [
                report(request.id, "changed", after: 7_200, nil), report("another", "resent", after: 1, nil),
                report(request.id, "confirmed", after: -7_200, "refused"),
            ])
            let message = SampleMessage("mail.reported", JSON.encode(reports))
            for _ in 1...2 { _ = try await intake.handle([message, message]) }
            let steps = try await intake.history(request).steps
            #expect(steps.map(\.step) == [.requested, .confirmed, .mailFailed, .changed, .mailed])
            #expect(steps.map(\.mail) == [nil, nil, "confirmed", nil, "changed"] && steps[2].reason == "refused")
            #expect(steps[2].after?.email == request.email && steps[4].after == nil)
        }
    }
}
