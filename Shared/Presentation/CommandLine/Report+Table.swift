import CarameloContract
import CarameloLanguages

extension Report {
    /// Prints the statistics as human-readable tables, with a bar for each destination.
    package func write(to output: Output) {
        output.warnIfRebuilding(rebuilding)
        writeStatistics(to: output)
        if let periods, !periods.isEmpty {
            output.line()
            write(periods, to: output)
        }
        writeRejections(to: output)
        writePublishers(to: output)
        guard !destinations.isEmpty else { return }
        output.line()
        writeDestinations(to: output)
        if let preferredDestination {
            let name = output.styled(preferredDestination.printable, .bold)
            output.line()
            output.line("The preferred destination is \(name).")
        }
    }

    private func amount(_ hundredths: Int?) -> String {
        hundredths.map { Currency(known: currency).write($0) } ?? "not counted yet"
    }

    private func writeStatistics(to output: Output) {
        var counts: [(String, Int)] = [
            ("Confirmed", bookingsConfirmed), ("Rejected", bookingsRejected),
            ("Cancelled or exchanged", bookingsCancelled),
            ("With a pet", pets), ("With the promotion", promotions), ("Children under 12", infants),
            ("Candies", candies.count),
        ]
        if let customers { counts.append(("Customers", customers)) }
        var sums: [(String, String)] = [
            ("Still booked, in \(currency)", amount(totalCollected)),
            ("Taxes and pet fees still booked", amount(taxCollected)),
            ("Discounts", amount(discounts)), ("Cost of candies", amount(candies.cost)),
            ("Loyalty points", NumberFormat.count(loyaltyPoints)),
        ]
        if let sold {
            sums.append(("Sold, \(NumberFormat.count(sold.count, "booking"))", amount(sold.amount)))
        }
        if let refunded {
            sums.append(
                ("Refunded or exchanged, \(NumberFormat.count(refunded.count, "booking"))", amount(refunded.amount)))
        }
        sums.append(("Revenue", amount(revenue)))
        if sold != nil {
            sums += [("Taxes in revenue", amount(netTax)), ("Pet fees in revenue", amount(netPetTax))]
        }
        var table = Table([.text(""), .number(""), .text(""), .text(""), .number("")])
        for index in 0..<max(counts.count, sums.count) {
            let count = index < counts.count ? (counts[index].0, NumberFormat.count(counts[index].1)) : ("", "")
            let sum = index < sums.count ? sums[index] : ("", "")
            table.add([
                .init(count.0), .init(count.1, .bold), "", .init(sum.0), .init(sum.1, .bold),
            ])
        }
        table.write(to: output, indent: 2)
    }

    private func write(_ periods: [Report], to output: Output) {
        let maxBookings = periods.map(\.bookingsConfirmed).max() ?? 0
        var table = Table([
            .text("DAYS"), .number("BOOKINGS"), .text(""), .number("STILL BOOKED (\(currency))"), .number("SOLD"),
            .number("REFUNDED OR EXCHANGED"), .number("REVENUE"), .number("ITS TAXES"), .number("ITS PET FEES"),
        ])
        for period in periods {
            table.add([
                .init(period.days, .bold), .init(NumberFormat.count(period.bookingsConfirmed)),
                .init(NumberFormat.bar(period.bookingsConfirmed, of: maxBookings, width: 10), .cyan),
                .init(amount(period.totalCollected)), .init(amount(period.sold?.amount ?? 0)),
                .init(amount(period.refunded?.amount ?? 0)), .init(amount(period.revenue)),
                .init(amount(period.netTax)), .init(amount(period.netPetTax)),
            ])
        }
        table.write(to: output, indent: 2)
    }

    /// The days of a period, such as `2026-12-07`, `2026-12-07 to 13` or, for a whole month, `2026-12`.
    private var days: String {
        guard let from, let to else { return "" }
        if from == to { return "\(from)" }
        if from.day == 1, to == from.lastOfMonth { return String("\(from)".prefix(7)) }
        return from.month == to.month ? "\(from) to \("\(to)".suffix(2))" : "\(from) to \("\(to)".suffix(5))"
    }

    private func writeRejections(to output: Output) {
        guard !rejectionsByCount.isEmpty else { return }
        var table = Table([.text("REJECTED FOR"), .number("REQUESTS"), .text("")])
        for (reason, count) in rejectionsByCount {
            let note = reason == Self.unknownReason ? "reason not recorded; stats rebuild restores it" : ""
            table.add([.init(reason.cut(to: 40), .bold), .init(NumberFormat.count(count)), .init(note, .dim)])
        }
        output.line()
        table.write(to: output, indent: 2)
    }

    private func writePublishers(to output: Output) {
        guard let publishers else { return }
        let lines = publishers + [salesBesides(publishers, named: "(others)")].compactMap(\.self)
        let maxBookings = lines.map(\.bookings).max() ?? 0
        var table = Table([.text("PUBLISHER"), .number("BOOKINGS"), .text(""), .number("STILL BOOKED (\(currency))")])
        for line in lines {
            table.add([
                .init(line.publisher.cut(to: 40), .bold), .init(NumberFormat.count(line.bookings)),
                .init(NumberFormat.bar(line.bookings, of: maxBookings, width: 24), .cyan),
                .init(amount(line.collected)),
            ])
        }
        output.line()
        table.write(to: output, indent: 2)
    }

    private func writeDestinations(to output: Output) {
        let maxBookings = destinations.map(\.bookings).max() ?? 0
        var table = Table([
            .text("DESTINATION"), .number("BOOKINGS"), .text(""), .number("STILL BOOKED (\(currency))"),
            .number("TAXES AND PET FEES"),
        ])
        for line in destinations {
            table.add([
                .init(line.destination.cut(to: 40), .bold), .init(NumberFormat.count(line.bookings)),
                .init(NumberFormat.bar(line.bookings, of: maxBookings, width: 24), .cyan),
                .init(amount(line.collected)), .init(amount(line.tax)),
            ])
        }
        table.write(to: output, indent: 2)
    }
}

extension Output {
    /// Warns that the statistics are incomplete, if a reply says that they are being rebuilt.
    package func warnIfRebuilding(_ rebuilding: Bool?) {
        if rebuilding == true {
            line(styled("The statistics are being rebuilt or lag behind, and are not complete yet.", .yellow))
        }
    }
}
