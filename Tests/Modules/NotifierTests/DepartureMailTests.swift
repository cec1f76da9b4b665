import CarameloContract
import CarameloMailServer
import Testing

@testable import CarameloNotifier

@Suite("Mails about a changed departure", .enabled(if: MailServer.isInstalled, serverIsMissing))
struct DepartureMailTests {
    /// An offset from ``evening``, in hours, that lies in the past.
    private static let past = -100_000

    private let server: MailServer
    private let intake = IntakeInMemory()
    private let booked = confirmed(at: Timestamp.now.advanced(bySeconds: -3_600))

    init() throws { server = try MailServer() }

    private func texts() throws -> [String] { try server.report().mails.map { $0.parts[0].text } }

    /// The events that move the flight from ``evening`` to each of these hours.
    private func changes(_ hours: [Int]) -> [BookingChanged] {
        zip([0] + hours, hours).enumerated().map { index, step in
            booked.on("AV1", hours: step.0)
                .change(to: booked.on("AV1", hours: step.1), .flightRescheduled, number: index + 1)
        }
    }

    @Test(
        "compare with the time that the passenger knows", arguments: [[26, 2], [26, 50, 2], [-5, 26, 2], [26, -2]])
    func backlog(hours: [Int]) async throws {
        let last = try #require(hours.last)
        intake.store(booked.on("AV1", hours: last))
        _ = try await notifications(server, intake: intake).handle(changes(hours).map { delivery($0) })
        #expect(try texts().map { $0.contains("ANTES") } == [last < 0])
    }

    @Test("correct a warning that has overtaken the preceding change")
    func reordered() async throws {
        intake.store(booked.on("AV1", hours: 2))
        _ = try await notifications(server, intake: intake).handle(changes([26, 2]).reversed().map { delivery($0) })
        #expect(try texts().last?.contains("ANTES") == false)
    }

    @Test(
        "warn relative to the last announced time, and never announce a past time",
        arguments: [(26, 2, 28), (past, 1, 2)])
    func oneByOne(first: Int, count: Int, earlier: Int) async throws {
        let replica = try notifications(server, intake: intake)
        for change in changes([first, -2]) {
            intake.store(Notification.change(change).booking)
            _ = try await replica.disposition(on: delivery(change))
        }
        #expect(try texts().count == count && texts().last?.contains("sale \(earlier) horas ANTES") == true)
    }

    @Test("include a confirmation whose seat was held for another time", arguments: [2, -2], ["es", "en"])
    func held(hours: Int, language: String) throws {
        var booking = booked.on("AV1")
        booking.heldDepartsAt = evening.advanced(bySeconds: hours * 3_600)
        let mail = try text(.outcome(booking), language)
        #expect(Notification.outcome(booking).notices == [.confirmed, .otherDeparture, .alternatives])
        #expect(mail.subject.contains(language == "es" ? "ANTES" : "EARLIER") == (hours > 0))
        #expect(
            mail.sections[0].rows.first { $0.detail == .formerDeparture }?.value.contains("\(9 + hours):05") == true)
    }

    @Test("do not add a warning or a wish to a late confirmation if the flight has departed")
    func lateConfirmation() async throws {
        intake.store(booked.on("AV1", hours: Self.past))
        _ = try await notifications(server, intake: intake).disposition(on: delivery(booked.on("AV1")))
        #expect(try texts().map { $0.contains("ANTES") || $0.contains("Buen viaje") } == [false])
        #expect(try texts().map { $0.contains("está confirmada. La hora de salida ya pasó.\n") } == [true])
    }

    @Test(
        "end a confirmation or an exchange with a wish only before the departure", arguments: [-1, 0], [false, true])
    func wish(secondsAfterDeparture: Int, isExchange: Bool) throws {
        var mail = Notification.outcome(booked.on("AV1"))
        mail.booking.replaces = isExchange ? "former" : nil
        mail.checkedAt = evening.advanced(bySeconds: secondsAfterDeparture)
        let ending = secondsAfterDeparture < 0 ? "Have a good trip!" : "The departure time has already passed."
        #expect(try text(mail, "en").paragraphs[0].hasSuffix("to San Andrés is confirmed. " + ending))
    }
}
