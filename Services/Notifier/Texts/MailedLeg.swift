import CarameloContract
import CarameloSMTP

/// The bookings of a mail that share a flight and what has happened to them.
struct MailedLeg {
    /// At least one.
    let members: [Notification]

    private static let flightDetails: [Detail] = [.departure, .arrival, .formerFlight, .formerDeparture]

    var first: Notification { members[0] }

    /// The legs in the order of departure, but replaced legs last. Members with another former flight or departure
    /// are listed separately.
    static func all(of members: [Notification]) -> [MailedLeg] {
        let legs = members.grouped { member in
            let booking = member.booking
            return [
                booking.status.rawValue, "\(booking.isReplaced)", booking.destination, booking.flightID,
                booking.departsAt?.description, member.before.flightID, member.before.departsAt?.description,
            ]
        }
        return legs.map(MailedLeg.init).sorted { $0.place < $1.place }
    }

    private var place: (Int, Int) {
        (first.booking.isReplaced ? 1 : 0, first.booking.departsAt.map { Int($0.unixSeconds) } ?? .max)
    }

    /// Nil for a leg that is simply booked.
    var heading: TripHeading? {
        switch first.booking.status {
        case .confirmed: first.isExchange ? .new : nil
        case .rejected: .rejected
        case .cancelled: first.booking.isReplaced ? .replaced : .cancelled
        }
    }

    /// The flight, followed by a row for each passenger.
    func section(_ heading: TripHeading?, _ style: MailStyle) -> MailText.Section {
        let wording = style.wording
        let passengers = members.flatMap { member in
            let rows = MailText.rows(of: member, style)
            let values = rows.filter { $0.detail == .passenger || $0.detail == .total }.map(\.value)
            let label = wording.booking(member.booking.bookingNumber)
            return [MailText.Row(detail: .passenger, label: label, value: values.joined(separator: ", "))]
                + rows.filter { $0.detail == .formerPassenger }
        }
        let title = (heading.map { wording.heading($0) + ": " } ?? "") + wording.calendarTitle(first.booking)
        let flight = MailText.rows(of: first, style).filter { Self.flightDetails.contains($0.detail) }
        return MailText.Section(
            title: title.onOneLine, rows: flight + passengers, isVoid: first.booking.status != .confirmed)
    }
}

extension Array {
    /// The elements by key, in the order of each key's first element.
    func grouped(by key: (Element) -> [String?]) -> [[Element]] {
        var places: [[String?]: Int] = [:]
        var groups: [[Element]] = []
        for element in self {
            let place = places[key(element), default: groups.count]
            places[key(element)] = place
            if place == groups.count { groups.append([]) }
            groups[place].append(element)
        }
        return groups
    }
}
