import ArgumentParser
import CarameloClient
import CarameloCommandLine
import CarameloContract
import CarameloLanguages
import CarameloTime

/// `bookings changes`
struct Changes: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Show the audit log of a destination's fare or of a flight: who changed what.")
    @Option(help: "The destination.")
    var destination: String?
    @Option(help: ArgumentHelp("The flight, instead of a destination.", valueName: "id"))
    var flight: String?
    @OptionGroup var broker: Broker

    func run() async throws {
        var table = Table([.text("AT"), .text("BY"), .text("BEFORE"), .text("AFTER")])
        try await broker.askPages(
            { after in
                Typed<ChangesQuery>(
                    ["destination": destination, "flight_id": flight, "after": after].mapValues {
                        $0.map(FieldValue.text)
                    })
            }, next: \.next
        ) { page in
            for change in page.changes {
                table.add([
                    .init(change.at.local.toTheSecond), .init(change.by), .init(change.before?.sentence ?? "new"),
                    .init(change.after.sentence),
                ])
            }
        }
        if !broker.json { table.write(to: .standard) }
    }
}

extension SaleTerms {
    /// The terms in a few words.
    fileprivate var sentence: String {
        let parts: [String?] = [
            baseFare.map { "fare \(NumberFormat.amount($0))" }, tax.map { "tax \(NumberFormat.amount($0))" },
            petTax.map { "tax on a pet \(NumberFormat.amount($0))" }, destination == nil ? nil : route,
            departsAt.map { "departs at \($0.local)" }, arrivesAt.map { "arrives at \($0.local)" },
            seats.map { "\(NumberFormat.count($0)) seats" }, saleEndsAt.map { "sale ends at \($0.local)" },
            cancelled == true ? "cancelled" : nil,
        ]
        return parts.compactMap(\.self).joined(separator: ", ")
    }
}
