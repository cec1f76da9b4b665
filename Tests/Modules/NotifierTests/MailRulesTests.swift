import CarameloContract
import Testing

@testable import CarameloNotifier

private let booked = confirmed().on("AV1")
private let delayed = booked.on("AV1", hours: 2)
private let departed = booked.on("AV1", hours: -100_000)

@Suite("The decision about a mail")
struct MailRulesTests {
    struct Row: Sendable, CustomTestStringConvertible {
        let testDescription: String
        let expected: String
        var event = Notification.outcome(booked)
        /// The event's age in seconds.
        var age = 3_600
        var isInDoubt = false
        /// A mail that the replica has sent before.
        var sent: BookingOutcome?
        var lookup = Lookup.found(booked)
    }

    static let table = [
        Row(testDescription: "a new booking needs no query", expected: "send", age: 0, lookup: .lost),
        Row(
            testDescription: "erased, on a slow clock", expected: "skip", age: -300,
            lookup: .found(confirmed(email: nil))),
        Row(testDescription: "unchanged", expected: "send"),
        Row(testDescription: "rescheduled since", expected: "update", lookup: .found(delayed)),
        Row(testDescription: "cancelled since", expected: "update", lookup: .found(booked.seatLost)),
        Row(testDescription: "a duplicate", expected: "skip", sent: booked),
        Row(testDescription: "overtaken", expected: "skip", sent: booked.seatLost, lookup: .found(booked.seatLost)),
        Row(
            testDescription: "overtaken, and possibly sent", expected: "update", age: 0, isInDoubt: true,
            sent: booked.seatLost, lookup: .found(booked.seatLost)),
        Row(testDescription: "erased", expected: "skip", lookup: .found(confirmed(email: nil))),
        Row(testDescription: "lost in a restore", expected: "skip", lookup: .lost),
        Row(
            testDescription: "a departure in the past", expected: "skip",
            event: .change(booked.change(to: departed, .flightRescheduled)), lookup: .found(departed)),
        Row(testDescription: "new, in an outage", expected: "send", age: 0, lookup: .unavailable),
        Row(testDescription: "recent, in an outage", expected: "wait", age: 2, lookup: .unavailable),
        Row(testDescription: "old, in an outage", expected: "wait", lookup: .unavailable),
        Row(testDescription: "without permission to query", expected: "retry", lookup: .forbidden),
    ]

    @Test("depends on the event, the booking and the earlier mails", arguments: table)
    func decision(_ row: Row) {
        var memory = MailMemory()
        if let sent = row.sent { memory.recordSent(.outcome(sent), for: sent.eventID, sequences: [0]) }
        let rules = MailRules(now: dawn.advanced(bySeconds: row.age), isInDoubt: row.isInDoubt)
        var decision = rules.decide(row.event, &memory)
        if case .readBooking(let event) = decision { decision = rules.decide(event, booking: row.lookup, &memory) }
        #expect(name(of: decision) == row.expected)
    }

    private func name(of decision: MailDecision) -> String {
        switch decision {
        case .send(let mail): mail.isUpdated ? "update" : "send"
        case .skip, .covered: "skip"
        case .wait: "wait"
        case .retry: "retry"
        case .split: "split"
        case .readBooking, .readTrip: "read"
        }
    }
}
