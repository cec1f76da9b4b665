import CarameloContract
import CarameloLanguages
import CarameloWebPages
import CarameloWorkbook

/// A statistic that the pages show, with its name and its value in a report. The raw value is used in URLs.
enum Measure: String, CaseIterable {
    case revenue = "takings"
    case bookings, cancellations, children, candies, pets, points

    /// The heading for amounts that later cancellations and exchanges reduce. The revenue is never reduced afterwards.
    static let stillBooked = LocalizedText("Value still booked", "Valor vigente")
    static let reductionNote = LocalizedText(
        "Bookings, children, candies, pets, points and the value still booked omit what was cancelled or exchanged later. "
            + "The revenue of a past period, with its taxes and pet fees, does not change.",
        "Las reservas, los niños, los dulces, las mascotas, los puntos y el valor vigente omiten lo que se canceló o "
            + "cambió después. Los ingresos de un periodo pasado, con sus impuestos y tasas por mascota, no cambian.")

    var name: LocalizedText {
        switch self {
        case .revenue: LocalizedText("Revenue", "Ingresos")
        case .bookings: LocalizedText("Bookings", "Reservas")
        case .cancellations: LocalizedText("Cancelled or exchanged", "Canceladas o cambiadas")
        case .children: LocalizedText("Children under 12", "Niños menores de 12")
        case .candies: LocalizedText("Candies", "Dulces")
        case .pets: LocalizedText("Pets", "Mascotas")
        case .points: LocalizedText("Loyalty points", "Puntos de fidelidad")
        }
    }

    /// What exactly is counted.
    var explanation: LocalizedText {
        switch self {
        case .revenue:
            LocalizedText(
                "The sales minus the refunds of this period, with taxes and pet fees, as in the ledger.",
                "Las ventas menos los reembolsos de este periodo, con impuestos y tasas por mascota, como en el libro de ventas."
            )
        case .bookings:
            LocalizedText(
                "Bookings made in this period, without those that were cancelled or exchanged since.",
                "Reservas hechas en este periodo, sin las que se cancelaron o cambiaron después.")
        case .cancellations:
            LocalizedText(
                "Bookings that were cancelled or exchanged in this period, whenever they were made.",
                "Reservas que se cancelaron o cambiaron en este periodo, sin importar cuándo se hicieron.")
        case .children: LocalizedText("Passengers younger than 12.", "Pasajeros menores de 12 años.")
        case .candies:
            LocalizedText("Candies for the children on board.", "Dulces para los niños a bordo.")
        case .pets: LocalizedText("Passengers who bring a pet.", "Pasajeros que viajan con mascota.")
        case .points: LocalizedText("Points that customers have earned.", "Puntos que ganaron los clientes.")
        }
    }

    var isAmount: Bool { self == .revenue }

    func value(in report: Report) -> Int {
        switch self {
        case .revenue: report.revenue
        case .bookings: report.bookingsConfirmed
        case .cancellations: report.refunded?.count ?? 0
        case .children: report.infants
        case .candies: report.candies.count
        case .pets: report.pets
        case .points: report.loyaltyPoints
        }
    }

    func text(_ value: Int, _ formatter: LocalizedFormatter) -> String {
        isAmount ? formatter.amount(value) : formatter.count(value)
    }

    func cell(_ report: Report) -> Spreadsheet.Cell {
        isAmount ? .amount(value(in: report)) : .number(value(in: report))
    }

    /// The amount per expected booking; nil if this measure is not forecast.
    func perBooking(_ forecast: Forecast) -> Double? {
        let bookings = forecast.bookings.expected
        switch self {
        case .bookings: return 1
        case .revenue: return bookings > 0 ? forecast.collected.expected / bookings : 0
        case .candies: return bookings > 0 ? forecast.candies.expected / bookings : 0
        case .cancellations, .children, .pets, .points: return nil
        }
    }
}
