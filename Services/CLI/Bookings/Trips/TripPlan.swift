import CarameloCommandLine
import CarameloContract
import CarameloLanguages
import CarameloTime

/// What a trip command is about to do. Its JSON form is the output of `--dry-run --json`.
struct TripPlan: Encodable {
    let trip: BookedTrip
    let bookings: [BookingSummary]
    /// The verb of the heading, such as `Cancel`.
    let verb: String
    /// The state that makes the command unnecessary, such as `cancelled`.
    let goal: String
    /// The price that each of ``bookings`` would have today; nil if prices don't matter or are unknown.
    var prices: [Int]?
    /// Lines below the table.
    var notes: [String] = []
    var warnings: [String] = []

    var paid: Int { bookings.compactMap(\.outcome?.totalPrice).reduce(0, +) }
    var currentTotal: Int? { prices?.reduce(0, +) }
    var difference: Int? { currentTotal.map { $0 - paid } }

    func write() {
        let output = Output.standard
        guard !bookings.isEmpty else {
            return output.line("Nothing to do: the bookings are already \(goal.printable).")
        }
        output.line(output.styled("\(verb) \(bookings.count.counted("booking"))\(trip.ofGroup)\(trip.soldBy):", .bold))
        let amounts = prices == nil ? ["PAID"] : ["PAID", "TODAY", "DIFFERENCE"]
        var table = Table(
            [.number("NUMBER"), .text("PASSENGER"), .text("FLIGHT"), .text("DEPARTURE")]
                + amounts.map(Table.Column.number))
        for (index, booking) in bookings.enumerated() {
            let cells = [
                "\(booking.number)", booking.name, booking.flight, booking.departure?.description,
            ]
            table.add(cells.map { .init($0 ?? "") } + Self.cells(booking.outcome?.totalPrice ?? 0, prices?[index]))
        }
        if bookings.count > 1 { table.add(["", "Total", "", ""] + Self.cells(paid, currentTotal)) }
        table.write(to: output, indent: 2)
        for note in notes { output.line(note.printable) }
    }

    private static func cells(_ paid: Int, _ today: Int?) -> [Table.Cell] {
        let paidCell = Table.Cell(Installation.amount(paid))
        guard let today else { return [paidCell] }
        let difference = (today > paid ? "+" : "") + Installation.amount(today - paid)
        return [paidCell, .init(Installation.amount(today)), .init(difference)]
    }

    private enum CodingKeys: String, CodingKey {
        case bookings, paid, difference
        case currentTotal = "current_total"
    }

    func encode(to encoder: any Encoder) throws {
        var fields = encoder.container(keyedBy: CodingKeys.self)
        try fields.encode(bookings.compactMap(\.outcome), forKey: .bookings)
        try fields.encode(paid, forKey: .paid)
        try fields.encodeIfPresent(currentTotal, forKey: .currentTotal)
        try fields.encodeIfPresent(difference, forKey: .difference)
    }
}
