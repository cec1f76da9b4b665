import ArgumentParser
import CarameloClient
import CarameloCommandLine
import CarameloContract
import CarameloLanguages

/// The subcommand `bookings customer`.
struct Customer: AsyncParsableCommand {
    static let configuration = CommandConfiguration(abstract: "Show a customer's loyalty points and bookings.")

    @Argument(help: "The e-mail address.")
    var email: String
    @OptionGroup var broker: Broker

    func run() async throws {
        try await broker.ask(CustomerQuery(email: email)) { customer in
            let bookings = "\(NumberFormat.count(customer.bookings)) booking\(customer.bookings == 1 ? "" : "s")"
            let points = "\(NumberFormat.count(customer.loyaltyPoints)) loyalty points"
            Output.standard.line("\(customer.email.printable): \(points), \(bookings)")
        }
    }
}
