import CarameloAMQP
import CarameloChecking
import CarameloContract
import CarameloModel
import Foundation

@testable import CarameloVerifier
@testable import caramelo_faults

/// A correct synthetic run of a few commands, to which tests add errors.
///
/// Flight F to Isla has one seat. Request a, for a child, gets that seat; b is rejected because the flight is full; c
/// has no flight; d, for a child, is booked and cancelled; e is invalid; u was never confirmed by the broker. One
/// message is unreadable. The installation has `REQUIRE_FLIGHT=0`.
struct SampleRun {
    var history = History()
    var observed = Observations()
    /// The published events in their order.
    var published: [AMQPMessage] = []

    static let fare = Fare(base: 20_000_005, tax: 1_000_000, petTax: 500_000)
    static let unreadableBody = Array("not json".utf8)
    static let time = Timestamp(milliseconds: 1_795_000_000_000)

    init() {
        history.begins = Int(Self.time.milliseconds) - 1000
        history.ends = Int(Self.time.milliseconds) + 60_000
        let flight = FlightChange("F", to: "Isla", departs: "2099-05-01T10:00:00Z", seats: 1, revision: 1)
        history.setup = [
            [Self.entry(.set, .set(DestinationChange("Isla", Self.fare, revision: 1)))],
            [Self.entry(.schedule, .schedule(flight))],
        ]
        send("a", age: 9, email: "juan@example.com", ["flight_id": .text("F")])
        send("a", age: 9, email: "juan@example.com", ["flight_id": .text("F")], kind: .duplicate)
        send("b", age: 30, email: "maria@example.com", ["flight_id": .text("F")])
        send("c", age: 40, email: "JUAN@example.com", ["has_pet": .flag(true), "has_promotion": .flag(true)])
        send("d", age: 10, email: "eva@example.com")
        send("e", age: 131, email: "eva@example.com", kind: .invalid)
        send("u", age: 50, email: "eva@example.com")
        change("u") { $0.isAcknowledged = false }
        history.load.append(Self.entry(.cancel, .cancel("d"), after: "d"))
        history.load.append(Self.entry(.unreadable, .unreadable(Self.unreadableBody)))

        confirm("a", 1, age: 9, email: "juan@example.com", total: 21_000_005, points: 521, isFirst: true)
        reject("b", 2, age: 30, email: "maria@example.com", .flightFull)
        confirm(
            "c", 3, age: 40, email: "JUAN@example.com", discount: 2_000_001, petTax: 500_000, total: 19_500_004,
            points: 19)
        confirm("d", 4, age: 10, email: "eva@example.com", total: 21_000_005, points: 521, isFirst: true)
        cancel("d")
        reject("e", 5, age: nil, email: "eva@example.com", .invalidRequest)

        let counts = [
            "bookings_confirmed": 2, "bookings_rejected": 2, "bookings_cancelled": 1, "total_collected": 40_500_009,
            "tax_collected": 2_500_000, "discounts": 2_000_001, "pets": 1, "infants": 1, "promotions": 1, "candies": 3,
            "candy_cost": 150_000, "loyalty_points": 1_040,
        ]
        let lines = [ReportStatistics.Line("Isla", bookings: 2, collected: 40_500_009, tax: 2_500_000)]
        observed.reports = [
            .init(): ReportStatistics(counts: counts, customers: 2, preferred: "Isla", lines: lines),
            .init("Isla"): ReportStatistics(counts: counts, lines: lines),
            .init(days: "2026-11-18"..."2026-11-18"): ReportStatistics(counts: counts, lines: lines),
        ]
        observed.flights = ["F": .init(.init(destination: "Isla", departs: 4_081_312_800_000, seats: 1), taken: 1)]
        observed.customers = [
            "juan@example.com": .init(points: 540, bookings: 2), "eva@example.com": .init(points: 500, bookings: 0),
        ]
        observed.destinations = ["Isla": Self.fare]
        observed.deadLetters = [.init(Self.unreadableBody)]
    }

    /// The checker's result.
    var checked: Checker { checked() }

    func checked(afterDeletionOf deleted: Set<String> = []) -> Checker {
        let oracle = Oracle(destinations: [:], rules: Rules(requiresFlight: false))
        var seen = SeenEvents(Self.translator)
        for message in published { seen.add(message) }
        return Checker(history, seen, observed, after: oracle, deleted: deleted)
    }

    // MARK: Sending

    static func entry(_ kind: PlannedCommand.Kind, _ command: Command, after: String? = nil) -> History.Entry {
        .init(planned: PlannedCommand(id: "m", kind: kind, command: command, after: after), isAcknowledged: true)
    }

    mutating func send(
        _ id: String, age: Int, email: String, _ more: [String: Value] = [:], kind: PlannedCommand.Kind = .request
    ) {
        let fields: [String: Value] = [
            "passenger_name": .text("Somebody"), "passenger_age": .integer(age), "email": .text(email),
            "destination": .text("Isla"),
        ]
        let request = SentRequest(id: id, fields: fields.merging(more) { $1 })
        history.load.append(Self.entry(kind, .request(request)))
    }

    /// Changes the entries of requests with an id.
    mutating func change(_ id: String, _ change: (inout History.Entry) -> Void) {
        for index in history.load.indices {
            if case .request(let request) = history.load[index].planned.command, request.id == id {
                change(&history.load[index])
            }
        }
    }

    // MARK: Outcomes and events

    private static let translator = Translator(zone: .gmt)

    mutating func confirm(
        _ id: String, _ number: Int, age: Int, email: String, discount: Int = 0, petTax: Int = 0, total: Int,
        points: Int, isFirst: Bool = false
    ) {
        var outcome = outcome(id, number, .confirmed, age: age, email: email)
        (outcome.hasPet, outcome.hasPromotion) = (petTax > 0, discount > 0)
        (outcome.baseFare, outcome.tax, outcome.currency) = (Self.fare.base, Self.fare.tax, "COP")
        (outcome.discount, outcome.petTax, outcome.totalPrice) = (discount, petTax, total)
        (outcome.loyaltyPoints, outcome.firstBooking) = (points, isFirst)
        storeAndPublish(outcome)
        publish(
            LoyaltyAwarded(requestID: id, bookingNumber: number, occurredAt: Self.time, email: email, points: points))
        if isFirst {
            publish(
                CustomerRegistered(
                    requestID: id, bookingNumber: number, occurredAt: Self.time, email: email, passengerName: "Somebody"
                ))
        }
        if age < 12 {
            publish(
                CandyAccounted(
                    requestID: id, bookingNumber: number, destination: "Isla", count: 3, cost: 150_000,
                    confirmedAt: Self.time))
        }
    }

    mutating func reject(_ id: String, _ number: Int, age: Int?, email: String, _ reason: BookingOutcome.Reason) {
        var outcome = outcome(id, number, .rejected, age: age, email: email)
        outcome.reason = reason
        if age == nil {
            outcome.problems = [Problem(field: "passenger_age", problem: "must be from 0 to 130", code: .outOfRange)]
        }
        storeAndPublish(outcome)
    }

    mutating func cancel(_ id: String) {
        let message = published.last { $0.messageID == EventID.of(id, .confirmed) }
        guard let body = message?.body, let outcome = try? JSON.decode(BookingOutcome.self, from: body) else { return }
        storeAndPublish(outcome.cancelled(at: Self.time.advanced(bySeconds: 5)))
    }

    private func outcome(
        _ id: String, _ number: Int, _ status: BookingOutcome.Status, age: Int?, email: String
    ) -> BookingOutcome {
        var outcome = BookingOutcome(status: status, requestID: id, bookingNumber: number, occurredAt: Self.time)
        (outcome.passengerName, outcome.passengerAge, outcome.email) = ("Somebody", age, email)
        (outcome.destination, outcome.hasPet, outcome.hasPromotion) = ("Isla", false, false)
        return outcome
    }

    /// Stores and publishes an outcome.
    private mutating func storeAndPublish(_ outcome: BookingOutcome) {
        observed.bookings[outcome.requestID] = .init(outcome: Self.translator.outcome(outcome))
        publish(outcome)
    }

    /// Publishes an event.
    mutating func publish(_ event: some Event, as id: String? = nil) {
        var message = AMQPMessage(body: JSON.encode(event))
        message.contentType = "application/json"
        message.messageID = id ?? event.eventID
        message.type = event.event
        message.timestamp = 1_795_000_000
        message.appID = "booking-intake"
        published.append(message)
    }

    /// Changes the stored outcome of a request.
    mutating func changeStored(_ id: String, _ change: (inout Outcome) -> Void) {
        guard var outcome = observed.bookings[id]?.outcome else { return }
        change(&outcome)
        observed.bookings[id]?.outcome = outcome
    }

    /// Applies a change to every observed report.
    mutating func changeReports(_ change: (inout ReportStatistics) -> Void) {
        for filter in observed.reports.keys {
            if var statistics = observed.reports[filter] {
                change(&statistics)
                observed.reports[filter] = statistics
            }
        }
    }

    /// Removes an event of a request.
    mutating func removeEvent(_ event: String, of id: String) {
        published.removeAll { message in
            message.type == event && (try? JSON.object(message.body))?["request_id"]?.string == id
        }
    }
}
