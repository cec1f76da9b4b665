import ArgumentParser
import CarameloClient
import CarameloCommandLine
import CarameloContract
import CarameloLanguages

/// Compares the bookings, flights, mails, ledger and statistics with the timetable, the tariff and the payments.
struct SaleCheck {
    /// A statement that the demo prints, with any differences that disprove it.
    private struct Claim {
        let text: String
        var differences: [String] = []

        mutating func expect<Value: Equatable>(_ subject: String, _ found: Value, _ expected: Value) {
            if found != expected { differences.append("\(subject): expected \(expected), found \(found)") }
        }
    }

    private let shop: Shop
    private let timetable: Timetable
    private let records: Records
    private let payments: [Records.Payment]

    /// The number of passengers for whom the replacement flight has no seat.
    private var stranded: Int { timetable.outbound.seats - timetable.replacement.seats }

    /// The number of bookings that the family has exchanged.
    private var exchanged: Int { payments.count(where: \.isCredited) }

    /// The shop's charges, minus the credits for the exchange and the refunds to the stranded passengers.
    private func revenue(_ bookings: [BookingLine]) -> Int {
        let cancelled = Set(bookings.filter { $0.status == .cancelled }.map(\.requestID))
        return payments.filter { !$0.isCredited && !cancelled.contains($0.requestID) }.reduce(0) { $0 + $1.amount }
    }

    init(shop: Shop, timetable: Timetable, records: Records) throws {
        self.shop = shop
        self.timetable = timetable
        self.records = records
        payments = try records.payments()
    }

    func run() async throws {
        let bookings = try await shop.ask(BookingsQuery()).bookings
        var claims = [sales(bookings), prices(bookings), try await seats(bookings)]
        // Mails and statistics follow the bookings asynchronously. Waiting for them is pointless after a failure.
        let end = ContinuousClock.now + (claims.allSatisfy(\.differences.isEmpty) ? Sale.timeout : .zero)
        var delayed: [Claim]
        repeat {
            try await Task.sleep(for: .milliseconds(200))
            delayed = [try mails(bookings), try await ledger(bookings), try await statistics(bookings)]
        } while !delayed.allSatisfy(\.differences.isEmpty) && ContinuousClock.now < end
        claims += delayed

        let output = Output.standard
        for claim in claims {
            let mark = claim.differences.isEmpty ? output.styled("✔ ", .green) : output.styled("✘ Not true: ", .red)
            output.line(mark + claim.text)
            for difference in claim.differences { output.line("    " + difference.printable) }
        }
        guard claims.allSatisfy(\.differences.isEmpty) else { throw ExitCode(1) }
    }

    private func sales(_ bookings: [BookingLine]) -> Claim {
        let flight = timetable.outbound
        var claim = Claim(
            text: "\(flight.id) sold exactly its \(flight.seats) seats, and each payment has one booking.")
        claim.expect("sold seats", payments.count { $0.flightID == flight.id }, flight.seats)
        claim.expect("bookings", bookings.map(\.requestID).sorted(), payments.map(\.requestID).sorted())
        return claim
    }

    private func prices(_ bookings: [BookingLine]) -> Claim {
        var claim = Claim(text: "All \(payments.count) bookings cost what the tariff says and the customer paid.")
        for flight in timetable.flights {
            let paid = payments.filter { $0.flightID == flight.id }.map(\.amount).sorted()
            let prices = paid.indices.map { timetable.price(ofSeat: $0 + 1, on: flight) }
            claim.expect("payments for \(flight.id)", paid, prices)
        }
        for payment in payments {
            let booking = bookings.first { $0.requestID == payment.requestID }
            claim.expect("price of \(payment.requestID)", booking?.totalPrice ?? 0, payment.amount)
        }
        return claim
    }

    private func seats(_ bookings: [BookingLine]) async throws -> Claim {
        let moved = timetable.replacement.seats
        let family = FamilyTrip.passengers.count
        var claim = Claim(text: "\(moved) passengers were moved, the family is together, and no seat is still held.")
        var seated: [String] = []
        let expected = [
            (timetable.outbound.id, 0, 0), (timetable.replacement.id, moved, family),
            (timetable.inbound.id, 0, 0), (timetable.laterInbound.id, family, family),
        ]
        for (id, taken, relatives) in expected {
            let flight = try await shop.ask(FlightQuery(flightID: id))
            let passengers = try await shop.ask(PassengersQuery(flightID: id)).passengers
            claim.expect("taken seats on \(id)", flight.seatsTaken, taken)
            claim.expect("held seats on \(id)", flight.seatsHeld, 0)
            claim.expect("passengers on \(id)", passengers.count, taken)
            claim.expect("family members on \(id)", passengers.count { $0.email == FamilyTrip.email }, relatives)
            seated += passengers.map(\.requestID)
        }
        claim.expect(
            "passengers", seated.sorted(), bookings.filter { $0.status == .confirmed }.map(\.requestID).sorted())
        claim.expect("cancelled bookings", bookings.count { $0.status == .cancelled }, stranded + exchanged)
        return claim
    }

    private func mails(_ bookings: [BookingLine]) throws -> Claim {
        let inboxes = Dictionary(grouping: try records.mails(), by: \.to)
        let customers = Dictionary(grouping: payments, by: \.email)
        let cancelled = Set(bookings.filter { $0.status == .cancelled }.map(\.requestID))
        var claim = Claim(
            text: "Each of the \(customers.count) customers got one confirmation, and was told of the cancelled flight."
        )
        claim.expect("recipients", inboxes.keys.sorted(), customers.keys.sorted())
        for (address, paid) in customers.sorted(by: { $0.key < $1.key }) {
            let inbox = inboxes[address] ?? []
            let isStranded = paid.contains { !$0.isCredited && cancelled.contains($0.requestID) }
            let notice = isStranded ? "cancelled" : timetable.replacement.id
            let isNotified = inbox.contains { !$0.isConfirmation && !$0.isExchange && $0.text.contains(notice) }
            claim.expect("confirmations to \(address)", inbox.count(where: \.isConfirmation), 1)
            claim.expect("a mail to \(address) says \"\(notice)\"", isNotified, true)
        }
        return claim
    }

    private func ledger(_ bookings: [BookingLine]) async throws -> Claim {
        let rows = try await shop.ask(SalesQuery()).sales
        let revenue = revenue(bookings)
        let cancelled = Set(bookings.filter { $0.status == .cancelled }.map(\.requestID))
        var claim = Claim(
            text:
                "The ledger has a row for each payment and each refund, and their sum is \(Currency.cop.write(revenue))."
        )
        for payment in payments {
            let amounts = rows.filter { $0.requestID == payment.requestID }.map(\.totalPrice)
            let refunds = cancelled.contains(payment.requestID) ? [-payment.amount] : []
            claim.expect("rows of \(payment.requestID)", amounts, [payment.amount] + refunds)
        }
        claim.expect("sum", rows.reduce(0) { $0 + $1.totalPrice }, revenue)
        return claim
    }

    private func statistics(_ bookings: [BookingLine]) async throws -> Claim {
        let report = try await shop.ask(ReportQuery())
        var claim = Claim(text: "The statistics show the same sum.")
        claim.expect("total_collected", report.totalCollected, revenue(bookings))
        claim.expect("bookings_confirmed", report.bookingsConfirmed, payments.count - stranded - exchanged)
        claim.expect("bookings_cancelled", report.bookingsCancelled, stranded + exchanged)
        claim.expect("customers", report.customers ?? 0, Set(payments.map(\.email)).count)
        // The family's child gets three candies on each flight.
        claim.expect("candies", report.candies.count, 6)
        return claim
    }
}
