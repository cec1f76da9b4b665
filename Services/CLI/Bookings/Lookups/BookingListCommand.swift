import ArgumentParser
import CarameloClient
import CarameloCommandLine
import CarameloContract
import CarameloLanguages
import CarameloTime

/// The subcommand `bookings list`.
struct BookingListCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list",
        abstract: "List bookings with their status.",
        discussion: """
            Examples:
              bookings list --publisher shop-7 --from 2026-11-21 --to 2026-11-21
              bookings list --status pending --json
            """)

    @Option(
        help: "Only with this status: pending, confirmed, rejected or cancelled.",
        transform: singleValue(of: BookingLine.Status.self))
    var status: BookingLine.Status?
    @Option(help: ArgumentHelp("Only requests from this day on; requires --to.", valueName: "yyyy-mm-dd"))
    var from: String?
    @Option(help: ArgumentHelp("Only up to and including this day.", valueName: "yyyy-mm-dd"))
    var to: String?
    @OptionGroup var broker: Broker

    func run() async throws {
        var count = 0
        try await broker.askPages(
            { after in
                Unvalidated<BookingsQuery>(
                    ["status": status?.rawValue, "from": from, "to": to, "after": after].mapValues {
                        $0.map(FieldValue.text)
                    })
            }, next: \.next, isEmpty: \.bookings.isEmpty
        ) { page in
            count += page.bookings.count
            for booking in page.bookings { Output.standard.line(Self.line(booking)) }
        }
        if !broker.json { Output.error.line("\(NumberFormat.count(count)) booking\(count == 1 ? "" : "s")") }
    }

    private static func line(_ booking: BookingLine) -> String {
        let price = (booking.totalPrice.map(Installation.amount) ?? "").padded(to: 14, onLeft: true)
        let time = booking.occurredAt.local.toTheSecond
        return "\(time)  \(booking.status.rawValue.padded(to: 9))  \(price)  \(booking.requestID.printable)"
    }
}

extension BookingLine.Status: ExpressibleByArgument {}
