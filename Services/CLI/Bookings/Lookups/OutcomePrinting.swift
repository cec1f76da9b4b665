import ArgumentParser
import CarameloCommandLine
import CarameloContract
import CarameloLanguages
import CarameloTime

extension Broker {
    /// Returns the exit status for a booking's state, and warns if the booking belongs to a different publisher.
    /// - Returns: 0 confirmed, 1 rejected, cancelled or refused, 2 pending or unknown.
    func exitStatus(for answer: Answer<BookingStatus>) -> ExitCode {
        switch answer {
        case .answered(.decided(let outcome)):
            if let remark = scope?.remark(on: outcome) { Output.error.line(remark) }
            return outcome.status == .confirmed ? .success : ExitCode(1)
        case .answered(.pending): return ExitCode(2)
        case .failed(let reply): return ExitCode(reply.code == .notFound ? 2 : 1)
        }
    }
}

extension BookingSummary {
    /// Prints the booking in full.
    func show() {
        if let outcome { return outcome.show(self) }
        Output.standard.line("\(title) is pending.")
        writeFacts()
    }
}

extension BookingOutcome {
    fileprivate func show(_ summary: BookingSummary) {
        let output = Output.standard
        let (mark, style): (String, Style) =
            switch displayStatus {
            case .confirmed: ("✔ ", .green)
            case .replaced: ("→ ", .yellow)
            case .cancelled: ("✘ ", .yellow)
            case .rejected: ("✘ ", .red)
            }
        let reason = displayStatus == .replaced ? "" : self.reason.map { ": " + $0.sentence } ?? ""
        output.line(
            output.styled(mark, style) + "Booking \(bookingNumber)" + output.styled(" is \(summary.status)", .bold)
                + reason)
        for problem in problems ?? [] {
            output.line("    \(problem.field.printable) \(problem.problem.printable)")
        }
        var facts = Table([.text(""), .text("")])
        facts.add(["Passenger", .init(passenger)])
        if let email { facts.add(["E-mail", .init(email)]) }
        summary.addContact(to: &facts)
        if let destination { facts.add(["Destination", .init(destination)]) }
        summary.addFlight(to: &facts)
        if let currentTotal { facts.add(["Current price", .init(Installation.amount(currentTotal), .bold)]) }
        summary.addIDs(to: &facts)
        facts.add(["Decided at", .init(occurredAt.local.toTheSecond)])
        facts.write(to: output, indent: 4)
        if let baseFare, let totalPrice {
            Price.table(
                fare: baseFare, discount: discount ?? 0, tax: tax ?? 0, petTax: petTax ?? 0, total: totalPrice,
                currency: currency ?? Contract.currency
            ).write(to: output, indent: 4)
        }
        if status == .confirmed, let loyaltyPoints {
            let first = firstBooking == true ? ", 500 of them for the first booking" : ""
            output.line("    \(NumberFormat.count(loyaltyPoints)) loyalty points\(first)")
        }
    }

    /// The passenger's name and age, as far as they are known.
    var passenger: String {
        "\(passengerName ?? "?")\(passengerAge.map { ", \($0) year\($0 == 1 ? "" : "s")" } ?? "")"
    }
}

extension BookingOutcome.Reason {
    /// The sentence for a reason code. A code that this version doesn't know is shown unchanged.
    var sentence: String { phrase(in: .english).printable }
}

extension Price {
    /// A table with one row for each part of a price, and a row for the total.
    static func table(fare: Int, discount: Int, tax: Int, petTax: Int, total: Int, currency code: String) -> Table {
        let currency = Currency(known: code)
        var table = Table([.text(""), .number("")])
        table.add(["Fare", .init(currency.write(fare))])
        if discount > 0 { table.add(["Promotion", .init(currency.write(-discount))]) }
        table.add(["Tax", .init(currency.write(tax))])
        if petTax > 0 { table.add(["Pet fee", .init(currency.write(petTax))]) }
        table.add([.init("Total in \(currency)"), .init(currency.write(total), .bold)])
        return table
    }
}
