/// An amount that every destination has, and that a flight can replace with its own. The code for storage, commands,
/// timetables, pages and price guards iterates over ``all``.
package struct FlightAmount: Sendable {
    package typealias Path<Root, Value> = any WritableKeyPath<Root, Value> & Sendable
    package typealias Label = (english: String, spanish: String)

    /// The column of `flights` and `destinations`. Messages and timetables use the same name.
    package let column: StaticString
    /// The name of the flight's column in rows that also contain the destination's column.
    package let ownColumn: StaticString
    /// What `bookings` calls the amount.
    package let term: String
    /// What the pages call the amount, and a flight's own amount.
    package let label: Label
    package let ownLabel: Label
    /// The remaining properties locate the amount in each type.
    package let inSchedule: Path<FlightSchedule, FieldUpdate<Int>>
    package let inFlight: Path<Flight, Int?>
    package let inTerms: Path<SaleTerms, Int?>
    package let inPricedFlight: Path<PricedFlight, Int?>
    package let inStep: Path<PriceStep, Int>
    package let inDestinationSet: Path<DestinationSet, Int?>
    package let inDestination: any KeyPath<Destination, Int> & Sendable

    package var name: String { column.description }

    /// Exported timetables depend on this order.
    package static let all = [baseFare, tax, petTax]

    package static let baseFare = FlightAmount(
        column: "base_fare", ownColumn: "own_fare", term: "fare", label: ("fare", "tarifa"),
        ownLabel: ("Own fare", "Tarifa propia"), inSchedule: \.baseFare, inFlight: \.baseFare, inTerms: \.baseFare,
        inPricedFlight: \.baseFare, inStep: \.baseFare, inDestinationSet: \.baseFare, inDestination: \.baseFare)

    package static let tax = FlightAmount(
        column: "tax", ownColumn: "own_tax", term: "tax", label: ("taxes", "impuestos"),
        ownLabel: ("Own taxes", "Impuestos propios"), inSchedule: \.tax, inFlight: \.tax, inTerms: \.tax,
        inPricedFlight: \.tax, inStep: \.tax, inDestinationSet: \.tax, inDestination: \.tax)

    package static let petTax = FlightAmount(
        column: "pet_tax", ownColumn: "own_pet_tax", term: "pet fee", label: ("tax on a pet", "impuesto por mascota"),
        ownLabel: ("Own tax on a pet", "Impuesto propio por mascota"), inSchedule: \.petTax, inFlight: \.petTax,
        inTerms: \.petTax, inPricedFlight: \.petTax, inStep: \.petTax, inDestinationSet: \.petTax,
        inDestination: \.petTax)
}

extension FlightAmount: Hashable {
    package static func == (left: Self, right: Self) -> Bool { left.name == right.name }

    package func hash(into hasher: inout Hasher) { hasher.combine(name) }
}

extension SaleTerms {
    package subscript(amount: FlightAmount) -> Int? {
        get { self[keyPath: amount.inTerms] }
        set { self[keyPath: amount.inTerms] = newValue }
    }
}
