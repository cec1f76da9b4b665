import CarameloContract
import CarameloSMTP

/// The text of a mail about a trip. It says what has changed, lists the bookings that have ended, and then lists the
/// valid bookings in the order of travel.
extension MailText {
    /// Bookings with the same notice normally share a sentence. These notices name a flight, so each flight gets a
    /// separate sentence.
    private static let perFlightNotices: [Notice] = [.cancelled, .seatLost, .rebooked, .otherFlight, .otherDeparture]
    /// These notices appear once, after all other notices, in this order.
    private static let closingNotices: [Notice] = [
        .nothingLeft, .refund, .alternatives, .addressCorrected, .resent, .followUp,
    ]

    /// - Parameter trip: has at least one member.
    init(trip: Notification, _ style: MailStyle) {
        let all = MailedLeg.all(of: trip.membersWithKnownNames).flatMap(\.members)
        // A replaced booking whose successor is in this mail appears only in the sentences about the exchange.
        let shown = all.filter { trip.successor(of: $0.booking) == nil }
        let members = shown.isEmpty ? all : shown
        self.init(members.first { !$0.isForChild } ?? members[0], style)
        let wording = style.wording
        greeting = Self.greeting(trip.addressee, style)
        paragraphs = Self.differences(in: trip, style) + Self.paragraphs(of: members, in: trip, wording)
        help[0] = wording.quoteAnyNumber
        if members.count > 1 {
            let warnings = members.compactMap { member in
                Self.warning(member, style).map { "\(wording.calendarTitle(member.booking)). \($0)".onOneLine }
            }.grouped { [$0] }.map { $0[0] }
            warning = warnings.isEmpty ? nil : warnings.joined(separator: " ")
            subject = (warnings.isEmpty ? "" : wording.earlierMark + " ") + Self.subject(of: members, wording).onOneLine
        }
        if !trip.others.conflicts.isEmpty {
            warning = (wording.warning(outOfOrder: trip.others.conflicts) + (warning.map { " " + $0 } ?? "")).onOneLine
        }
        // The trip's other bookings are shown without former values, like resent bookings.
        let remaining = trip.others.upcoming.map {
            Notification(id: trip.id, kind: .resent, occurredAt: trip.occurredAt, booking: $0)
        }
        let legs = MailedLeg.all(of: shown + remaining).map { $0.section(in: trip, style) }
        let sums = Self.sums(of: all, style).map { [$0] } ?? []
        let valid = legs.filter { !$0.isVoid }
        sections = legs.filter(\.isVoid) + (all.contains(where: \.isConfirmation) ? valid + sums : sums + valid)
    }

    private static func subject(of members: [Notification], _ wording: any Wording) -> String {
        let headline = members.compactMap(\.headline).min() ?? .changed
        var named = members.filter { $0.headline == headline || headline == .confirmedOnOtherFlight }
        if named.contains(where: \.isExchange) { named = named.filter(\.isExchange) }
        let first = named[0].booking
        return named.count == 1
            ? wording.subject(headline, first) : wording.subject(headline, first, others: named.count - 1)
    }

    private static func paragraphs(of members: [Notification], in trip: Notification, _ wording: any Wording)
        -> [String]
    {
        let entries = members.flatMap { member in member.notices.map { (notice: $0, booking: member.booking) } }
        let groups = entries.filter { !closingNotices.contains($0.notice) }.grouped { notice, booking in
            perFlightNotices.contains(notice) ? ["\(notice)", booking.flightID, booking.destination] : ["\(notice)"]
        }
        let sentences = groups.map { group in
            // The rejection of a group is explained by the booking that caused it.
            let first = group.first { $0.booking.reason != .group } ?? group[0]
            return wording.paragraph(first.notice, first.booking, among: group.map(\.booking), at: trip.validAt)
        }
        var all = entries.map(\.notice)
        if trip.kind == .followUp { all.append(.followUp) }
        let hasSeats = trip.others.hasPending || trip.bookings.contains { $0.status == .confirmed }
        if !hasSeats, all.contains(.cancelled) || all.contains(.refund) { all.append(.nothingLeft) }
        return sentences
            + closingNotices.filter(all.contains).map {
                wording.paragraph($0, members[0].booking, among: members.map(\.booking), at: trip.validAt)
            }
    }

    /// The section with the totals of the confirmed bookings or, if there are none, of the cancelled bookings; nil if
    /// the mail has neither.
    private static func sums(of members: [Notification], _ style: MailStyle) -> Section? {
        func rows(_ details: [Detail], of sum: BookingOutcome) -> [Row] {
            Self.rows(details, of: .outcome(sum), style)
        }
        let wording = style.wording
        guard let sum = sum(of: members.filter(\.isConfirmation)) else {
            return Self.sum(of: members.filter { $0.booking.status == .cancelled && !$0.booking.isReplaced }).map {
                Section(title: wording.heading(.cancelledPrice), rows: rows([.total], of: $0))
            }
        }
        let prices: [Detail] = [.fare, .discount, .tax, .petTax, .total]
        let successors = Set(members.filter(\.isConfirmation).map(\.booking.requestID))
        let replaced = members.filter { $0.booking.replacedBy.map(successors.contains) == true }
        // The prices are compared only if the mail has all replaced bookings. A replaced booking with another address
        // is missing here, and would make the comparison misleading.
        guard replaced.count == successors.count, let former = Self.sum(of: replaced)?.totalPrice,
            let total = sum.totalPrice
        else {
            return Section(title: wording.heading(.price), rows: rows(prices + [.points, .confirmedAt], of: sum))
        }
        let currency = Currency(known: sum.currency)
        let difference = (total > former ? "+" : "") + wording.amount(total - former, currency)
        let comparison = [
            Row(detail: .replacedTotal, label: wording.label(.replacedTotal), value: wording.amount(former, currency)),
            Row(detail: .difference, label: wording.label(.difference), value: difference),
        ]
        return Section(title: wording.heading(.newPrice), rows: rows(prices, of: sum) + comparison)
    }

    /// A copy of the first booking whose amounts are the sums over all bookings; nil if there are no bookings.
    private static func sum(of members: [Notification]) -> BookingOutcome? {
        let bookings = members.map(\.booking)
        let amounts: [WritableKeyPath<BookingOutcome, Int?>] = [
            \.baseFare, \.discount, \.tax, \.petTax, \.totalPrice, \.loyaltyPoints,
        ]
        guard var sum = bookings.first else { return nil }
        for amount in amounts { sum[keyPath: amount] = bookings.compactMap { $0[keyPath: amount] }.reduce(0, +) }
        // The points of a changed booking may belong to its former address.
        if bookings.contains(where: { $0.change != nil }) { sum.loyaltyPoints = nil }
        return sum
    }
}
