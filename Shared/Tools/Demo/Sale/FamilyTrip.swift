import CarameloCommandLine
import CarameloContract
import CarameloLanguages

/// Books a family's return trip, and prints its confirmation mail.
struct FamilyTrip {
    static let orderID = "family"
    static let email = "ana@example.com"
    static let passengers = [
        (name: "Ana Gómez", age: 34), (name: "Luis Pérez", age: 36), (name: "Sofía Pérez", age: 7),
    ]

    let shop: Shop
    let timetable: Timetable
    let records: Records
    private let output = Output.standard

    func run() async throws {
        let order = Shop.Order(
            id: Self.orderID, email: Self.email, phone: "+57 300 555 0100", passengers: Self.passengers,
            flights: [timetable.outbound, timetable.inbound])
        guard let hold = try await shop.hold(order) else { throw SaleFailure("the family's flights are full") }
        let held = hold.flights.map { "\($0.seats) seats on \($0.flightID)" }.joined(separator: " and ")
        output.line("The shop holds \(held) during the payment, and books them at the held price.")
        try records.save(try await shop.book(order, hold))

        let mail = try await records.mail(to: Self.email, where: \.isConfirmation)
        output.line("\(mail.to) receives this mail by SMTP, with \(mail.attachments.joined(separator: ", ")):")
        output.line("│ " + output.styled(mail.subject.printable, .bold))
        // The demo shows the mail up to its last flight.
        for line in mail.text.split(whereSeparator: \.isNewline).prefix(while: { !$0.hasPrefix("Price of") }) {
            output.line("│ " + String(line).printable)
        }
        output.line("│ …")
    }
}
