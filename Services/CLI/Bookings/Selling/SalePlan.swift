import CarameloCommandLine
import CarameloContract
import CarameloLanguages

/// The prices of a sale that has not been sent. Its JSON form is the output of `request --dry-run --json`.
struct SalePlan: Encodable {
    struct Line: Encodable {
        let passengerName: String
        let destination: String
        let flightID: String?
        let totalPrice: Int

        private enum CodingKeys: String, CodingKey {
            case passengerName = "passenger_name"
            case destination
            case flightID = "flight_id"
            case totalPrice = "total_price"
        }
    }

    let bookings: [Line]
    let total: Int
    let currency: String

    /// - Parameter quotes: one quote for each request; must not be empty.
    init(_ requests: [BookingRequest], _ quotes: [Quote]) {
        bookings = zip(requests, quotes).map {
            Line(
                passengerName: $0.passengerName, destination: $0.destination, flightID: $0.flightID,
                totalPrice: $1.totalPrice)
        }
        total = bookings.map(\.totalPrice).reduce(0, +)
        currency = quotes[0].currency
    }

    var formattedTotal: String { amount(total) }

    /// Refuses the sale if its price differs from the expected amount.
    /// - Parameter isOfAll: whether the amount is the total of all bookings, instead of the price of each.
    func require(_ expected: Int, isOfAll: Bool) throws(TripProblem) {
        guard let actual = (isOfAll ? [total] : bookings.map(\.totalPrice)).first(where: { $0 != expected }) else {
            return
        }
        let subject = isOfAll ? "The bookings together cost" : "A booking costs"
        let message = "\(subject) \(amount(actual)), not \(amount(expected)). Nothing was sent."
        throw TripProblem(reply: .failed(.priceChanged, message))
    }

    func write() {
        var table = Table([.text("PASSENGER"), .text("FLIGHT"), .text("DESTINATION"), .number("PRICE")])
        for line in bookings {
            table.add(
                [line.passengerName, line.flightID ?? "", line.destination, amount(line.totalPrice)].map { .init($0) })
        }
        table.add(["Total", "", "", .init(formattedTotal, .bold)])
        table.write(to: .standard, indent: 2)
    }

    private func amount(_ hundredths: Int) -> String { Currency(known: currency).write(hundredths) }
}
