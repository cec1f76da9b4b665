import CarameloContract
import CarameloRuntime
import CarameloSupport

@testable import CarameloBookingIntake

/// The price of a seat to San Andrés, and the tax in that price.
let usualPrice = 34_560_000
let usualTax = 2_560_000

extension Intake {
    /// Schedules a flight to San Andrés in January 2100.
    @discardableResult
    func offer(_ id: String, day: Int = 10, seats: Int = 9, _ fields: String = #""force": false"#) async throws
        -> Disposition
    {
        let body = """
            {"flight_id": "\(id)", "destination": "San Andrés", "departs_at": "2100-01-\(day)T10:00:00Z",
            "seats": \(seats), \(fields)}
            """
        return try await handle(SampleMessage(RoutingKey.flightSchedule, body))
    }

    func flight(_ id: String) async throws -> Flight {
        try await ask(RoutingKey.queryFlight, #"{"flight_id": "\#(id)"}"#, as: Flight.self)
    }

    @discardableResult
    func hold(
        _ id: String, _ seats: KeyValuePairs<String, Int>, by publisher: String = "tests", seconds: Int? = nil
    ) async throws -> Disposition {
        let hold = SeatHold(holdID: id, flights: seats.map { .init(flightID: $0, seats: $1) }, seconds: seconds)
        return try await handle(SampleMessage("seats.hold." + publisher, JSON.encode(hold)))
    }

    @discardableResult
    func setTerms(_ fields: String, of publisher: String = "tests") async throws -> CommandReply {
        try await ask(RoutingKey.publisherSet, #"{"publisher": "\#(publisher)", \#(fields)}"#)
    }

    /// Requests a group, and leaves it pending.
    @discardableResult
    func request(group id: String, _ members: SampleRequest...) async throws -> Disposition {
        let bodies = members.map { String(decoding: $0.body, as: UTF8.self) }.joined(separator: ",")
        return try await handle(SampleMessage("booking.group", #"{"group_id": "\#(id)", "requests": [\#(bodies)]}"#))
    }
}

extension Disposition {
    /// The code of the reply, or `ok`.
    var code: String { get throws { try answer(as: CommandReply.self).code?.rawValue ?? "ok" } }
}

extension SampleRequest {
    init(flight: String, _ fields: String) {
        self.init(flight: flight)
        more += ", " + fields
    }
}

extension SampleRequest {
    /// The same request for another passenger, who may therefore use the same hold.
    func named(_ name: String) -> SampleRequest {
        var request = self
        request.name = name
        return request
    }
}

extension SaleSettings {
    /// The settings of an installation that sells with and without flights to one destination.
    static let withOptionalFlights = SaleSettings(requiresFlight: false)
}
