import ArgumentParser
import CarameloCommandLine
import CarameloContract
import CarameloLanguages
import CarameloTime
import CarameloHistory

extension Trips {
    /// The subcommand `bookings trip show`.
    struct Show: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Show all bookings of a trip by flight, and the contact details.")

        @OptionGroup var name: TripName
        @OptionGroup var broker: Broker

        func run() async throws {
            try await broker.reportingProblems {
                let found = try await name.find(actsUnasked: false, broker)
                if broker.json { return Output.standard.line(JSON.encode(found)) }
                try await broker.lookUp { await $0.complete(found) }.write()
            }
        }
    }
}

extension BookedTrip {
    /// Prints the contact details, and the bookings by flight.
    func write() {
        let output = Output.standard
        let paid = Installation.amount(confirmed.compactMap(\.outcome?.totalPrice).reduce(0, +))
        output.line(
            output.styled("Trip\(ofGroup)", .bold)
                + ": \(confirmed.count.counted("confirmed booking")), \(paid)\(soldBy)")
        if let outOfOrder {
            output.line(output.styled("Warning: ", .yellow) + outOfOrder.warning(in: .english).printable)
        }
        contacts.write(to: output, indent: 2)
        for leg in legs {
            output.line("\n" + heading(of: leg[0]))
            table(of: leg).write(to: output, indent: 2)
        }
    }

    /// The bookings of each flight, by departure. Bookings without a flight come last.
    private var legs: [[BookingSummary]] {
        func position(_ leg: [BookingSummary]) -> (Int64, Int) {
            (leg[0].details.departsAt?.milliseconds ?? .max, leg[0].number)
        }
        let legs = Dictionary(grouping: bookings) { [$0.details.flightID, $0.outcome?.destination] }
        return legs.values.sorted { position($0) < position($1) }
    }

    private func heading(of booking: BookingSummary) -> String {
        let origin = booking.origin.map { " from \($0)" } ?? ""
        let destination = booking.outcome?.destination.map { " to \($0)" } ?? ""
        let verb = booking.isFlightCancelled ? "was to depart" : hasDeparted(booking) ? "departed" : "departs"
        let departure = booking.details.departsAt.map { ", \(verb) on \(booking.airports.origin.inWords($0))" } ?? ""
        let flight = Output.standard.styled(booking.flight?.printable ?? "No flight", .bold)
        return flight + (origin + destination + departure).printable
    }

    private func table(of leg: [BookingSummary]) -> Table {
        var table = Table([
            .number("NUMBER"), .text("PASSENGER"), .number("AGE"), .number("PRICE"), .text("ID"), .text("STATUS"),
        ])
        for booking in leg {
            let pet = booking.outcome?.hasPet == true ? ", with a pet" : ""
            let cells = [
                "\(booking.number)", (booking.name ?? "") + pet, booking.outcome?.passengerAge.map(String.init) ?? "",
                booking.outcome?.totalPrice.map(Installation.amount) ?? "", booking.id, status(of: booking),
            ]
            table.add(cells.map { .init($0, booking.isConfirmed ? nil : .dim) })
        }
        return table
    }

    private func status(of booking: BookingSummary) -> String {
        if let successor = bookings.first(where: { $0.id == booking.outcome?.replacedBy }) {
            return "replaced by \(successor.number)"
        }
        let reason = booking.outcome?.reason.map { ": " + $0.sentence } ?? ""
        let price = booking.outcome?.currentTotal.map { " (now \(Installation.amount($0)))" } ?? ""
        return booking.status + reason + price
    }

    /// A table of the distinct addresses and phone numbers. A value that only some bookings have is followed by their
    /// numbers.
    private var contacts: Table {
        let current = confirmed.isEmpty ? bookings : confirmed
        let fields: [(String, (BookingSummary) -> String?)] = [("E-mail", \.details.email), ("Phone", \.details.phone)]
        var table = Table([.text(""), .text(""), .text("")])
        for (label, field) in fields {
            for value in current.compactMap(field).distinct where !value.isEmpty {
                let numbers = current.filter { field($0) == value }.map { "\($0.number)" }
                let noun = numbers.count == 1 ? "booking " : "bookings "
                let owners = numbers.count == current.count ? "" : noun + numbers.joined(separator: ", ")
                table.add([.init(label), .init(value), .init(owners)])
            }
        }
        return table
    }
}
