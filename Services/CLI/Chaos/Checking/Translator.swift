import CarameloContract
import CarameloModel
import Foundation

/// Translates the system's messages into the oracle's types.
package struct Translator: Sendable {
    /// The installation's `REPORT_TIME_ZONE`.
    package let zone: TimeZone
    /// The installation's `CURRENCY`.
    package let currency: String

    package init(zone: TimeZone, currency: String = Contract.currency) {
        self.zone = zone
        self.currency = currency
    }

    /// A time zone whose current date differs from the date in UTC, so that tests detect days computed in the wrong
    /// zone.
    package static var zoneWithOtherDate: String {
        let hour = Timestamp.now.milliseconds / 3_600_000 % 24
        return hour >= 10 ? "Pacific/Kiritimati" : "Pacific/Niue"
    }

    /// The date at a time, in the services' time zone.
    package func day(of time: Timestamp) -> String {
        let style = Date.ISO8601FormatStyle(timeZone: zone).year().month().day()
        return Date(timeIntervalSince1970: Double(time.milliseconds) / 1000).formatted(style)
    }

    package func outcome(_ outcome: BookingOutcome) -> Outcome {
        var result = Outcome(Outcome.Status(rawValue: outcome.status.rawValue) ?? .rejected)
        result.reason = outcome.reason?.rawValue
        result.currentTotal = outcome.currentTotal
        result.problems = Set((outcome.problems ?? []).map(\.field))
        result.echo["passenger_name"] = outcome.passengerName.map(Value.text)
        result.echo["passenger_age"] = outcome.passengerAge.map(Value.integer)
        result.echo["email"] = outcome.email.map(Value.text)
        result.echo["destination"] = outcome.destination.map(Value.text)
        result.echo["has_pet"] = outcome.hasPet.map(Value.flag)
        result.echo["has_promotion"] = outcome.hasPromotion.map(Value.flag)
        if let base = outcome.baseFare, let discount = outcome.discount, let tax = outcome.tax,
            let petTax = outcome.petTax, let total = outcome.totalPrice
        {
            result.amounts = Amounts(base: base, discount: discount, tax: tax, petTax: petTax, total: total)
        }
        result.points = outcome.loyaltyPoints
        result.isFirst = outcome.firstBooking
        result.day = day(of: outcome.confirmedAt ?? outcome.occurredAt)
        return result
    }

    /// The fields of a booking that can be changed.
    package func details(_ outcome: BookingOutcome) -> Details {
        Details(name: outcome.passengerName, email: outcome.email, flight: outcome.flightID)
    }

    /// Decodes the reply to a command.
    package func reply(_ body: [UInt8], to command: Command) throws -> Reply {
        let object = try JSON.object(body)
        if object["status"]?.string == "pending" { return .pending }
        if object["status"] != nil { return .outcome(outcome(try JSON.decode(BookingOutcome.self, from: body))) }
        // The reply lists bookings, whose outcomes are checked separately.
        if object["bookings"] != nil { return .done }
        let reply = try JSON.decode(CommandReply.self, from: body)
        switch command {
        case .change, .trip(.change), .set, .schedule: if reply.repeated == true { return .repeated }
        default: break
        }
        if reply.ok { return reply.superseded == true ? .superseded : .done }
        return .refused(reply.code?.rawValue ?? "no code")
    }

    package func statistics(_ report: Report) -> ReportStatistics {
        var statistics = ReportStatistics(
            counts: [
                "bookings_confirmed": report.bookingsConfirmed, "bookings_rejected": report.bookingsRejected,
                "bookings_cancelled": report.bookingsCancelled, "total_collected": report.totalCollected,
                "tax_collected": report.taxCollected, "discounts": report.discounts, "pets": report.pets,
                "infants": report.infants, "promotions": report.promotions, "candies": report.candies.count,
                "candy_cost": report.candies.cost, "loyalty_points": report.loyaltyPoints,
            ], customers: report.customers, preferred: report.preferredDestination,
            lines: report.destinations.filter { $0 != .init(destination: $0.destination) }.map {
                ReportStatistics.Line($0.destination, bookings: $0.bookings, collected: $0.collected, tax: $0.tax)
            })
        statistics.rejections = report.rejections ?? [:]
        return statistics
    }
}

extension HoldReply {
    /// Reads the reply to a `seats.hold`.
    package init(_ body: [UInt8]) throws {
        switch try JSON.decode(Answer<HoldAnswer>.self, from: body) {
        case .failed(let refusal): self = .refused(refusal.code?.rawValue ?? "no code")
        case .answered(let hold):
            let legs = Dictionary(hold.flights.map { ($0.flightID, $0) }, uniquingKeysWith: { $1 })
            self = .granted(
                seats: legs.mapValues(\.seats),
                fares: legs.mapValues { Fare(base: $0.baseFare, tax: $0.tax, petTax: $0.petTax) },
                expires: Int(hold.expiresAt.milliseconds))
        }
    }
}

extension Command {
    /// The routing key. Unreadable bytes are sent as a request.
    package var routingKey: String {
        switch self {
        case .request, .unreadable: RoutingKey.bookingRequest
        case .record: RoutingKey.bookingRecord
        case .group: RoutingKey.bookingGroup
        case .cancelGroup: RoutingKey.bookingGroupCancel
        case .change: RoutingKey.bookingChange
        case .comment: RoutingKey.bookingComment
        case .end: RoutingKey.flightCancel
        case .cancel: RoutingKey.bookingCancel
        case .set: RoutingKey.destinationSet
        case .schedule: RoutingKey.flightSchedule
        case .trip(.change): RoutingKey.tripChange
        case .trip(.cancel): RoutingKey.tripCancel
        case .trip(.exchange): RoutingKey.tripExchange
        case .trip(.hold): RoutingKey.seatsHold
        case .trip(.release): RoutingKey.seatsRelease
        }
    }

    /// Whether the routing key can end in a publisher's name.
    var takesName: Bool {
        switch self {
        case .change, .comment, .cancel, .cancelGroup, .trip: true
        case .request, .record, .group, .set, .end, .schedule, .unreadable: false
        }
    }
}
