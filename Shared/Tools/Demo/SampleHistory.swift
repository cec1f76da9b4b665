import CarameloContract
import CarameloLanguages
import CarameloRandom

/// Generates a year of bookings as a previous system might export them to a spreadsheet. Demand varies with the season
/// and the day of the week, and grows over the year.
struct SampleHistory {
    private static let names = ["Ana Gómez", "Luis Pérez", "María Rojas", "Juan Díaz", "Irma Gil", "Sofía Mora"]

    let destinations: [Destination]
    let today: Day

    /// Returns the file's contents, with semicolons as separators and amounts in pesos.
    func csv(seed: UInt64) -> String {
        var random = SeededGenerator(seed: seed)
        var lines = ["Fecha;Pasajero;Edad;Correo;Destino;Mascota;Tarifa;Descuento;Impuesto;Impuesto mascota"]
        for daysAgo in (1...365).reversed() {
            let day = today.advanced(by: -daysAgo)
            for (index, destination) in destinations.enumerated() {
                let expected = Self.demand(of: index, on: day, daysAgo: daysAgo)
                // Round up with a probability equal to the fractional part.
                let count = Int(expected) + (random.number(0...999) < Int(expected * 1_000) % 1_000 ? 1 : 0)
                for _ in 0..<count { lines.append(row(day, destination, &random)) }
            }
        }
        return lines.joined(separator: "\r\n") + "\r\n"
    }

    /// Returns the expected number of bookings for a destination on a day. Each destination has a high season, and is
    /// less popular than the preceding destination.
    private static func demand(of index: Int, on day: Day, daysAgo: Int) -> Double {
        // The seasonal factor falls linearly from 1 at the peak to 0 half a year away.
        let peak = index.isMultiple(of: 2) ? 12 : 6
        let distance = abs(Double(day.month) + Double(day.day) / 31 - Double(peak))
        let season = 1 - min(distance, 12 - distance) / 6
        let weekend = day.weekday >= 4 ? 1.4 : 1
        return 4 / Double(index + 1) * (0.4 + 1.6 * season) * weekend * (1 - Double(daysAgo) / 1_000)
    }

    private func row(_ day: Day, _ destination: Destination, _ random: inout SeededGenerator) -> String {
        let hasPet = random.number(1...8) == 1
        let hasPromotion = random.happens(20)
        let price = Price.of(
            baseFare: destination.baseFare, tax: destination.tax, petTax: destination.petTax, hasPet: hasPet,
            hasPromotion: hasPromotion)
        let amounts = [price.baseFare, price.discount, price.tax, price.petTax].map { NumberFormat.count($0 / 100) }
        let person = random.number(0...1_999)
        return "\(day);\(Self.names[person % Self.names.count]);\(random.number(1...79));cliente\(person)@example.com;"
            + "\(destination.destination);\(hasPet ? "sí" : "no");\(amounts.joined(separator: ";"))"
    }
}
