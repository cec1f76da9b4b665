import CarameloContract
import CarameloPostgres
import CarameloRuntime
import CarameloSupport

@testable import CarameloBookingIntake

/// An installation in which every optional value is stored, with three different commands for each route.
struct SampleAirline {
    /// Everything that a command can change, except for the record of its rejection.
    struct State: Equatable {
        let rows: String
        let mails: Int
    }

    private let intake: Intake
    private var mails = 0

    init(_ intake: Intake) async throws {
        self.intake = intake
        let zone = #"{"destination": "Cali", "time_zone": "America/Bogota"}"#
        try await send(SampleMessage(RoutingKey.destinationSet, zone))
        let terms = #"{"publisher": "shop", "promotion": true, "hold_seats": 9}"#
        try await send(SampleMessage(RoutingKey.publisherSet, terms))
        for n in 0...3 {
            let flight = """
                {"flight_id": "F\(n)", "destination": "Cali", "departs_at": "2100-01-10T10:00:00Z", "seats": 50,
                "origin": "Pasto", "arrives_at": "2100-01-10T11:00:00Z", "base_fare": 900, "tax": 90, "pet_tax": 9,
                "sale_ends_at": "2100-01-10T09:00:00Z"}
                """
            try await send(SampleMessage(RoutingKey.flightSchedule, flight))
            let group = #"{"group_id": "g\#(n)", "requests": [{\#(Self.passenger("b\(n)", n))}]}"#
            try await send(SampleMessage(RoutingKey.bookingGroup, group))
            let hold = #"{"hold_id": "h\#(n)", "flights": [{"flight_id": "F0", "seats": 1}]}"#
            try await send(SampleMessage(RoutingKey.seatsHold, hold))
        }
    }

    /// The command number `n`, from 1 to 3. Commands that set values all have the same subject.
    static func command(_ key: String, _ n: Int) throws -> [UInt8] {
        let amounts = #""base_fare": 100, "discount": 0, "tax": 5, "pet_tax": 0"#
        let fields =
            switch key {
            case "booking.request": passenger("new\(n)", n)
            case "booking.group": #""group_id": "new\#(n)", "requests": [{\#(passenger("new\(n)", n))}]"#
            case "booking.record": #"\#(passenger("new\(n)", n)), "confirmed_at": "2020-01-01T00:00:00Z", \#(amounts)"#
            case "booking.cancel", "booking.resend": #""request_id": "b\#(n)""#
            case "booking.group_cancel": #""group_id": "g\#(n)""#
            case "booking.change": #""request_id": "b0", "passenger_name": "Name \#(n)""#
            case "booking.comment": #""request_id": "b0", "text": "Comment \#(n)""#
            case "trip.change": #""request_ids": ["b0"], "email": "new\#(n)@example.com""#
            case "trip.cancel": #""request_ids": ["b\#(n)"]"#
            case "trip.exchange": #""requests": [{\#(passenger("new\(n)", n)), "replaces": "b\#(n)"}]"#
            case "destination.set": #""destination": "Cali", "tax": \#(n)"#
            case "flight.schedule": #""flight_id": "F0", "seats": 1\#(n)"#
            case "flight.reschedule": #""flight_id": "F0", "departs_at": "2100-01-10T10:0\#(n):00Z""#
            case "publisher.set": #""publisher": "shop", "hold_seats": \#(n)"#
            case "tariff.set": #""rules": [], "round_to": \#(n)"#
            case "flight.cancel": #""flight_id": "F\#(n)""#
            case "customer.forget": #""email": "p\#(n)@example.com", "force": true"#
            case "seats.hold": #""hold_id": "new\#(n)", "flights": [{"flight_id": "F0", "seats": \#(n)}]"#
            case "seats.release": #""hold_id": "h\#(n)""#
            default: throw TestFailure("SampleAirline has no command for \(key)")
            }
        return Array("{\(fields)}".utf8)
    }

    private static func passenger(_ requestID: String, _ n: Int) -> String {
        """
        "request_id": "\(requestID)", "passenger_name": "Passenger \(n)", "passenger_age": 30,
        "email": "p\(n)@example.com", "destination": "Cali", "flight_id": "F\(n)", "phone": "300", "language": "en"
        """
    }

    /// Handles a message, and prices the bookings that it has requested.
    mutating func send(_ message: SampleMessage) async throws {
        let disposition = try await intake.handle(message)
        try await intake.price(disposition)
        mails += disposition.messages.count { $0.routingKey == RoutingKey.mailRequested }
    }

    /// The passenger of the second command books again, after an hour.
    mutating func bookAgain() async throws {
        try await intake.execute("UPDATE erasures SET at = at - interval '2 hours'")
        try await intake.handlers.deleteExpiredRows()
        try await send(SampleMessage(RoutingKey.bookingRequest, "{\(Self.passenger("again", 2))}"))
    }

    func state() async throws -> State {
        let rows = try await intake.database.run(
            """
            SELECT coalesce(string_agg(line, E'\\n' ORDER BY line), '') AS state FROM (
                SELECT b::text FROM bookings b WHERE status <> 'rejected' UNION ALL SELECT f::text FROM flights f
                UNION ALL SELECT d::text FROM destinations d UNION ALL SELECT h::text FROM held_seats h
                UNION ALL SELECT c::text FROM comments c UNION ALL SELECT t::text FROM publisher_terms t
                UNION ALL (SELECT (tariff::jsonb - 'revision')::text FROM tariffs ORDER BY revision DESC LIMIT 1)) AS lines(line)
            """)
        return State(rows: try rows[0].string("state"), mails: mails)
    }
}
