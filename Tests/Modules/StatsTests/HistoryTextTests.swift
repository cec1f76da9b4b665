import CarameloContract
import CarameloLanguages
import CarameloHistory
import CarameloTime
import Testing

@Suite("The texts of a booking's history") struct HistoryTextTests {
    private let english: HistoryFormatter
    private let spanish: HistoryFormatter
    /// 31 December, 21:00 in Bogotá.
    private let time: Timestamp

    init() throws {
        let clock = try LocalClock(timeZone: "America/Bogota")
        english = HistoryFormatter(language: .english, clock: clock)
        spanish = HistoryFormatter(language: .spanish, clock: clock)
        time = try #require(Timestamp("2027-01-01T02:00:00Z"))
    }

    @Test func aDepartureIsLocal() {
        let text = LocalizedFormatter(language: .spanish).dateAndTime(WallTime(time, offset: -5 * 3_600))
        #expect(text == "jueves, 31 de diciembre de 2026, 21:00 (UTC−5)")
    }

    @Test func aMoveHasBeforeAndAfter() {
        var step = HistoryStep(.changed, at: time)
        step.by = "operator"
        step.reason = "flight_cancelled"
        step.before = HistoryStep.Details()
        step.before?.flightID = "AV20"
        step.before?.departsAt = time
        step.before?.email = ""
        step.after = HistoryStep.Details()
        step.after?.flightID = "AV21"
        step.after?.departsAt = time.advanced(bySeconds: -28 * 3_600)
        #expect(english.headline(step) == "Changed by operator: the flight was cancelled")
        #expect(spanish.headline(step) == "Modificada por operator: el vuelo fue cancelado")
        let values = ["E-mail: was (erased)", "Flight: AV20 → AV21", "Departure: 2026-12-31 21:00 → 2026-12-30 17:00"]
        #expect(english.details(from: step.before, to: step.after) == values)
        #expect(english.details(from: step.before, to: step.before).isEmpty)
    }

    @Test(arguments: [
        (
            #""step": "requested", "by": "shop", "after": {"passenger_name": "Ana"}"#,
            ["Requested by shop", "Name: Ana"]
        ),
        (#""step": "requested", "after": {"passenger_name": ""}"#, ["Requested", "Name: (erased)"]),
        (#""step": "mailed", "mail": "changed", "after": {"email": "a@b"}"#, ["Mail sent (change)", "E-mail: a@b"]),
        (#""step": "mail_failed", "reason": "recipient_refused""#, ["Mail not sent: the address was refused"]),
    ])
    func aStepHasAHeadlineAndItsValues(fields: String, lines: [String]) throws {
        let step = try JSON.decode(HistoryStep.self, from: Array(#"{"at": "\#(time)", \#(fields)}"#.utf8))
        #expect([english.headline(step)] + english.details(from: step.before, to: step.after) == lines)
    }

    @Test func unknownStepsAreShownUnchanged() throws {
        let body = #"{"at": "2027-01-01T02:00:00Z", "step": "checked_in", "by": "gate", "reason": "on_time"}"#
        let step = try JSON.decode(HistoryStep.self, from: Array(body.utf8))
        #expect(english.headline(step) == "checked_in by gate: on_time")
    }

    @Test func aPendingBookingSaysSinceWhenAndForWhat() {
        let text = english.wait(for: "price", since: time)
        #expect(text == "It has been waiting since 2026-12-31 21:00 for its price from the pricing service.")
        #expect(spanish.wait(for: nil, since: nil) == "Está en espera.")
        #expect(english.waitingCommands(["booking.cancel"]) == "These commands wait for it: booking.cancel.")
        #expect(english.waitingCommands([]) == nil)
    }

    @Test(arguments: [
        (#"{"request_id": "14"}"#, true), (#"{"requestId":14,"x":"#, true), ("{'request_id': '14'}", true),
        (#""{\"request_id\": \"14\"}""#, true), (#"[{"request_id": "141"}, {"request_id": "14"}]"#, true),
        (#"{"request_id": "15", "passenger_age": 14}"#, false), (#"{"request_id": "15", "seat": "14"}"#, false),
        (#"{"request_id": "14.1"}"#, false), (#"{"request_id": "-14"}"#, false), (#"{"request_id": "114"}"#, false),
        ("14", false), ("", false),
    ])
    func aLetterIsAboutABookingByItsBody(body: String, isAbout: Bool) {
        var letter = LetterLine()
        letter.bytes = Array(body.utf8)
        #expect(letter.mentions(booking: "14") == isAbout)
    }

    @Test(arguments: [("14", true), ("14.confirmed", true), ("14.changed.2", true), ("14.1", false), ("114", false)])
    func aLetterIsAboutABookingByItsMessageID(id: String, isAbout: Bool) {
        var letter = LetterLine()
        letter.messageID = id
        #expect(letter.mentions(booking: "14") == isAbout)
    }
}
