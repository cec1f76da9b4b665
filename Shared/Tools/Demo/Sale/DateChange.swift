import CarameloClient
import CarameloCommandLine
import CarameloContract
import CarameloLanguages

/// Moves the family's return flight to the next day, at that flight's price.
struct DateChange {
    private static let id = "new-date"

    let shop: Shop
    let timetable: Timetable
    let records: Records

    func run() async throws {
        let (old, new) = (timetable.inbound, timetable.laterInbound)
        let trip = try await shop.ask(TripQuery(groupID: FamilyTrip.orderID))
        let leg = trip.confirmed.filter { $0.flightID == old.id }
        guard let fare = try await shop.hold(Self.id, seats: leg.count, on: [new])?.flights.first else {
            throw SaleFailure("\(new.id) is full")
        }
        var payments = try records.payments()
        var replacements: [TripExchange.Replacement] = []
        for booking in leg {
            guard var request = BookingRequest(requestID: "\(Self.id)-\(booking.bookingNumber)", copying: booking),
                let paid = payments.firstIndex(where: { $0.requestID == booking.requestID })
            else { throw SaleFailure("\(booking.requestID) was not paid for") }
            request.flightID = new.id
            request.holdID = Self.id
            request.expectedTotal = fare.price().total
            replacements.append(.init(of: booking.requestID, with: request))
            payments[paid].isCredited = true
            payments.append(
                .init(requestID: request.requestID, email: request.email, flightID: new.id, amount: fare.price().total))
        }
        let reply = try await shop.client.exchange(TripExchange(requests: replacements), timeout: Sale.timeout).get()
        guard reply.bookings.allSatisfy({ $0.status == .confirmed }) else {
            throw SaleFailure("the exchange was rejected: \(reply.bookings)")
        }
        try records.save(payments)

        let credit = payments.filter(\.isCredited).reduce(0) { $0 + $1.amount }
        let difference = Currency.cop.write(leg.count * fare.price().total - credit)
        Output.standard.line(
            "One command exchanges \(leg.count) seats on \(old.id) for \(new.id), a day later. The family pays \(difference)."
        )
        let mail = try await records.mail(to: FamilyTrip.email, where: \.isExchange)
        Output.standard.line("\(mail.to) receives one mail: \(mail.subject.printable)")
    }
}
