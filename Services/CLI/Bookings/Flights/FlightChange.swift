import CarameloClient
import CarameloCommandLine
import CarameloContract
import CarameloHistory
import CarameloLanguages
import CarameloTime

/// The result of `bookings flight schedule` for a single flight.
struct FlightChange {
    let command: FlightSchedule
    /// Nil for a new flight.
    let before: Flight?
    let airports: FlightAirports

    /// Prints the flight, its price, what has changed, and for whom a mail is queued.
    func write(_ queries: QueryClient) async {
        let output = Output.standard
        let id = command.flightID
        let terms = command.terms(after: before)
        guard let departure = terms.departsAt, let seats = terms.seats else { return }
        output.line("Flight \(id.printable) \(terms.route.printable) has \(seats.counted("seat")).")
        var facts = Table([.text(""), .text("")])
        facts.add(["Departure", .init(airports.origin.inWords(departure), .bold)])
        var former = before?.terms ?? terms
        let isMoved = former.departsAt != departure
        if isMoved, let before { facts.add(["Before", .init(before.airports.origin.inWords(before.departsAt))]) }
        former.departsAt = departure
        terms.addDetails(at: airports, to: &facts)
        let price = await queries.read(FlightQuery(flightID: id))?.totalPrice
        facts.add(["Price", .init(price.map(Installation.amount) ?? "could not be looked up", .bold)])
        for change in terms.differences(from: former, at: airports) { facts.add(["Changed", .init(change)]) }
        facts.write(to: output, indent: 4)
        guard let before else { return }
        guard isMoved, before.seatsTaken > 0, departure > .now else { return output.line("Nobody gets a mail.") }
        // Erased bookings have a seat, but no address.
        let unreachable = await queries.passengers(PassengersQuery(flightID: id))?.count(where: \.email.isEmpty) ?? 0
        let mailed = max(before.seatsTaken - unreachable, 0)
        output.line("A mail with the new time is queued for \(NumberFormat.passengers(mailed)).")
        if unreachable > 0 {
            output.line("\(NumberFormat.passengers(unreachable)) without an address cannot be mailed.")
        }
        Flights.Manifest.write(seatedToCall: await queries.seatedPassengersToCall(of: id) ?? [])
        output.line(Flights.Manifest.reminder(of: id))
    }
}
