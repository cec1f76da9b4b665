import CarameloContract
import CarameloPostgres

extension PostgresRow {
    /// The passenger in a row from ``AlikeRows/forEachPage(ofCandidatesFor:on:_:)``.
    var person: Person {
        get throws(PostgresError) {
            Person(name: try string("passenger_name"), age: try int("passenger_age"), email: try string("email"))
        }
    }

    /// Whether the booking in a row from ``AlikeRows`` has been changed, moved or exchanged.
    var hasVersions: Bool { get throws(PostgresError) { try bool("has_versions") } }
}

extension AlikeAnswer.Booking {
    /// - Parameter row: a row from ``AlikeRows``.
    init(_ row: PostgresRow) throws(PostgresError) {
        var ticket = Ticket()
        ticket.name = try row.optionalString("passenger_name")
        ticket.age = try row.optionalInt("passenger_age")
        ticket.email = try row.optionalString("email")
        ticket.destination = try row.optionalString("destination")
        ticket.flight = try row.optionalString("flight_id")
        ticket.pet = try row.optionalBool("has_pet")
        ticket.promotion = try row.optionalBool("has_promotion")
        if try row.optionalInt("total_price") != nil {
            let price = Price(
                baseFare: try row.int("base_fare"), discount: try row.int("discount"), tax: try row.int("tax"),
                petTax: try row.int("pet_tax"))
            ticket.sale = Ticket.Sale(at: try row.time("settled_ms"), price: price, isRecord: try row.bool("is_record"))
        }
        self.init(
            requestID: try row.string("request_id"), number: try row.int("number"),
            status: BookingLine.Status(rawValue: try row.string("status")) ?? .pending,
            storedAt: try row.time("accepted_ms"), ticket: ticket)
        var requested = ticket
        if let details = try row.details("confirmed_as") {
            (requested.name, requested.email, requested.flight) = (
                details.passengerName, details.email, details.flightID
            )
        }
        requested.flight = try row.details("moved_from")?.flightID ?? requested.flight
        if requested != ticket { original = requested }
        // An erasure removes the phone number together with the name.
        if ticket.name != nil { phone = try row.optionalString("phone") ?? "" }
        language = try row.optionalString("language") ?? ""
        if ticket.sale != nil { currency = try row.string("currency") }
        reason = try row.optionalString("reason").map(BookingOutcome.Reason.init(rawValue:))
        problems = try row.optionalString("problems").flatMap(StoredProblems.read)
    }
}
