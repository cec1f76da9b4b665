import CarameloContract

/// The flights and the tariff of the demo's airline.
struct Timetable {
    struct Entry {
        let id, origin, destination: String
        let day: Day
        /// Local times.
        let departure, arrival: String
        let seats: Int
        /// In pesos.
        let fare, tax: Int
    }

    /// The tariff's rules for the outbound route. Each raises the fare once so many per cent of the seats are gone.
    private static let steps = [
        (name: "Half full", load: 50, percent: 10), (name: "Last seats", load: 75, percent: 15),
    ]

    /// The flight that sells out and is cancelled.
    let outbound: Entry
    /// The flight to which its passengers move. It has too few seats for all of them.
    let replacement: Entry
    let inbound: Entry
    /// The flight for which the family exchanges its return flight.
    let laterInbound: Entry

    init(day: Day) {
        outbound = Entry(
            id: "CM101", origin: "Bogotá", destination: "Cartagena", day: day, departure: "07:00", arrival: "08:30",
            seats: 24, fare: 210_000, tax: 10_500)
        replacement = Entry(
            id: "CM103", origin: "Bogotá", destination: "Cartagena", day: day, departure: "15:00", arrival: "16:30",
            seats: 22, fare: 290_000, tax: 14_500)
        inbound = Entry(
            id: "CM102", origin: "Cartagena", destination: "Bogotá", day: day.advanced(by: 7), departure: "18:00",
            arrival: "19:30", seats: 24, fare: 230_000, tax: 11_500)
        laterInbound = Entry(
            id: "CM104", origin: "Cartagena", destination: "Bogotá", day: day.advanced(by: 8), departure: "18:00",
            arrival: "19:30", seats: 24, fare: 250_000, tax: 12_500)
    }

    var flights: [Entry] { [outbound, replacement, inbound, laterInbound] }

    /// The price of a flight's first, second or later seat, in minor units.
    func price(ofSeat number: Int, on flight: Entry) -> Int {
        let steps = flight.destination == outbound.destination ? Self.steps : []
        let percent = steps.filter { number * 100 > $0.load * flight.seats }.reduce(0) { $0 + $1.percent }
        return flight.fare * (100 + percent) + flight.tax * 100
    }

    /// The file for `bookings tariff set`.
    var tariffCSV: String {
        let rows = Self.steps.map { "\($0.name),\(outbound.origin),\(outbound.destination),\($0.load),\($0.percent)\n" }
        return "name,origin,destination,load_above,percent\n" + rows.joined()
    }

    /// The file for `bookings flight schedule --file`.
    var csv: String {
        let rows = flights.map { flight in
            """
            \(flight.id),\(flight.origin),\(flight.destination),\(flight.day) \(flight.departure),\
            \(flight.day) \(flight.arrival),\(flight.seats),\(flight.fare),\(flight.tax)\n
            """
        }
        return "flight_id,origin,destination,departs_at,arrives_at,seats,base_fare,tax\n" + rows.joined()
    }
}
