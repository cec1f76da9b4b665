import CarameloContract
import CarameloSMTP

/// The bookings in a mail that have the same flight and the same status.
struct MailedLeg {
    /// Never empty.
    let members: [Notification]

    var first: Notification { members[0] }

    /// Groups notifications into legs, ordered by departure.
    static func all(of members: [Notification]) -> [MailedLeg] {
        let legs = members.grouped { member in
            let booking = member.booking
            return [
                booking.displayStatus.rawValue, booking.destination, booking.flightID, booking.departsAt?.description,
            ]
        }
        return legs.map(MailedLeg.init).sorted { $0.departure < $1.departure }
    }

    private var departure: Timestamp { first.booking.departsAt ?? .latest }

    /// The leg's section of the mail: the flight, followed by a row for each passenger.
    /// - Parameter trip: the mail that contains this leg.
    func section(in trip: Notification, _ style: MailStyle) -> MailText.Section {
        func rows(_ details: [Detail], of member: Notification) -> [MailText.Row] {
            MailText.rows(details, of: member, style)
        }
        let wording = style.wording
        // Former values appear below the flight if they are the same for all passengers, and otherwise below each
        // passenger.
        let former: [Detail] = [.formerFlight, .formerDeparture]
        let isShared = members.allSatisfy { rows(former, of: $0) == rows(former, of: first) }
        let passengers = members.flatMap { member in
            let pet = member.booking.hasPet == true ? [wording.withPet] : []
            let values = rows([.passenger], of: member).map(\.value) + pet + rows([.total], of: member).map(\.value)
            let label = wording.booking(member.booking.bookingNumber)
            return [MailText.Row(detail: .passenger, label: label, value: values.joined(separator: ", "))]
                + rows([.formerPassenger] + (isShared ? [] : former), of: member)
        }
        let isVoid = first.booking.status != .confirmed
        // If other passengers still take this flight, its times appear only in their section.
        let times: [Detail] = isVoid && trip.hasSeat(on: first.booking.flightID) ? [] : [.departure, .arrival]
        let title = (heading(in: trip).map { wording.heading($0) + ": " } ?? "") + wording.calendarTitle(first.booking)
        return MailText.Section(
            title: title.onOneLine, rows: rows(times + (isShared ? former : []), of: first) + passengers,
            isVoid: isVoid,
            isFormerFlightTaken: members.contains { trip.hasSeat(on: $0.before.flightID) })
    }

    /// The prefix of the section's title; nil for an ordinary confirmed leg.
    private func heading(in trip: Notification) -> TripHeading? {
        switch first.booking.displayStatus {
        case .rejected: return .rejected
        case .replaced: return .replaced
        case .cancelled: return trip.hasSeat(on: first.booking.flightID) ? .cancelledSeats : .cancelled
        case .confirmed:
            if trip.others.upcoming.contains(first.booking) { return .stillBooked }
            let wasBooked = trip.bookings.contains { $0.isReplaced && $0.flightID == first.booking.flightID }
            return members.allSatisfy(\.isExchange) && !wasBooked ? .new : nil
        }
    }
}

extension Notification {
    /// Whether a passenger of the mail has a seat on a flight.
    fileprivate func hasSeat(on flightID: String?) -> Bool {
        flightID != nil && bookings.contains { $0.status == .confirmed && $0.flightID == flightID }
    }
}

extension Array {
    /// Groups the elements by key. The groups are in the order of their first elements.
    func grouped(by key: (Element) -> [String?]) -> [[Element]] {
        var groupIndices: [[String?]: Int] = [:]
        var groups: [[Element]] = []
        for element in self {
            let index = groupIndices[key(element), default: groups.count]
            groupIndices[key(element)] = index
            if index == groups.count { groups.append([]) }
            groups[index].append(element)
        }
        return groups
    }
}
