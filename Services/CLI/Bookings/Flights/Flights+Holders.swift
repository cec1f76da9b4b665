import CarameloClient
import CarameloCommandLine
import CarameloContract
import CarameloLanguages

extension QueryClient {
    /// Prints who holds seats on a flight. Prints nothing if the login may not see other publishers.
    func listHolders(of flight: Flight) async {
        switch await ask(HoldersQuery(flightID: flight.flightID)) {
        case .success(let list):
            guard !list.holders.isEmpty else { return }
            var table = Table([.text("HELD BY"), .number("SEATS"), .text("UNTIL")])
            for holder in list.holders {
                let until = flight.airports.origin.labeled(holder.until)
                table.add([.init(holder.publisher), .init(NumberFormat.count(holder.seats)), .init(until)])
            }
            Output.standard.line()
            table.write(to: .standard)
        case .failure(.outOfScope), .failure(.unanswered(.refused)):
            break
        case .failure(let failure):
            Output.error.line("bookings: the holders of the seats are unknown: \(failure.explanation.printable).")
        }
    }
}
