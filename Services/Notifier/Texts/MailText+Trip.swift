import CarameloContract
import CarameloSMTP

/// The confirmation of a trip: a section for each flight with its passengers, then the sums.
extension MailText {
    private static let flightDetails: [Detail] = [.departure, .arrival, .formerFlight, .formerDeparture]
    private static let priceDetails: [Detail] = [.fare, .discount, .tax, .petTax, .total, .points, .confirmedAt]

    /// - Parameter members: at least one.
    init(trip members: [Notification], _ style: MailStyle) {
        self.init(members.first { !$0.isForChild } ?? members[0], style)
        let wording = style.wording
        let legs = Self.legs(of: members)
        let warnings = legs.compactMap { leg in
            Self.warning(leg[0], style).map { "\(wording.calendarTitle(leg[0].booking)). \($0)".onOneLine }
        }
        let changes = legs.compactMap { leg in
            leg[0].newsOfFlight.first.map { wording.sentence($0, leg[0].booking).onOneLine }
        }
        let isMoved = members.contains(where: \.isRebooking)
        let first = legs[0][0].booking
        let title = wording.tripSubject(first, others: members.count - 1, isMoved: isMoved).onOneLine
        subject = warnings.isEmpty ? title : "\(wording.earlierMark) \(title)"
        warning = warnings.isEmpty ? nil : warnings.joined(separator: " ")
        paragraphs = changes.isEmpty ? [] : changes + [wording.sentence(.alternatives, first)]
        paragraphs.append(wording.tripConfirmed(bookings: members.count))
        sections = legs.map { Self.section(of: $0, style) }
        rowsTitle = wording.tripPriceTitle
        rows = Self.rows(of: .outcome(Self.sum(of: members.map(\.booking))), style)
            .filter { Self.priceDetails.contains($0.detail) }
        help[0] = wording.quoteAnyNumber
    }

    /// The members by flight, in the order of departure. Members with another former flight or departure are listed
    /// separately.
    private static func legs(of members: [Notification]) -> [[Notification]] {
        func key(_ member: Notification) -> [String?] {
            let booking = member.booking
            return [
                booking.destination, booking.flightID, booking.departsAt?.description, member.before.flightID,
                member.before.departsAt?.description,
            ]
        }
        func departure(_ leg: [Notification]) -> Int { leg[0].booking.departsAt.map { Int($0.unixSeconds) } ?? .max }
        var legs: [[Notification]] = []
        for member in members {
            if let index = legs.firstIndex(where: { key($0[0]) == key(member) }) {
                legs[index].append(member)
            } else {
                legs.append([member])
            }
        }
        return legs.sorted { departure($0) < departure($1) }
    }

    private static func section(of leg: [Notification], _ style: MailStyle) -> Section {
        let passengers = leg.map { member in
            let values = rows(of: member, style).filter { $0.detail == .passenger || $0.detail == .total }.map(\.value)
            return Row(
                detail: .passenger, label: style.wording.booking(member.booking.bookingNumber),
                value: values.joined(separator: ", "))
        }
        return Section(
            title: style.wording.calendarTitle(leg[0].booking).onOneLine,
            rows: rows(of: leg[0], style).filter { flightDetails.contains($0.detail) } + passengers)
    }

    /// The first booking with the amounts of all bookings.
    private static func sum(of bookings: [BookingOutcome]) -> BookingOutcome {
        let amounts: [WritableKeyPath<BookingOutcome, Int?>] = [
            \.baseFare, \.discount, \.tax, \.petTax, \.totalPrice, \.loyaltyPoints,
        ]
        var sum = bookings[0]
        for amount in amounts { sum[keyPath: amount] = bookings.compactMap { $0[keyPath: amount] }.reduce(0, +) }
        // The points of a changed booking may belong to its former address.
        if bookings.contains(where: { $0.change != nil }) { sum.loyaltyPoints = nil }
        return sum
    }
}
