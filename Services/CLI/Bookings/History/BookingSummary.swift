import CarameloClient
import CarameloCommandLine
import CarameloContract
import CarameloLanguages
import CarameloHistory
import CarameloTime

/// A booking's main details, for printing in a sentence, a table row or a list of facts.
struct BookingSummary: Sendable {
    let number: Int
    let id: String
    /// Nil while the booking is pending.
    private(set) var outcome: BookingOutcome?
    private(set) var details = HistoryStep.Details()
    private(set) var isFlightCancelled = false
    /// The number of the booking that has replaced this booking, if it could be looked up.
    var successor: Int?
    private(set) var airports = FlightAirports()
    private(set) var arrivesAt: Timestamp?

    /// - Parameter request: the values of the request, which the status of a pending booking lacks.
    init(_ booking: BookingStatus, request: HistoryStep.Details? = nil) {
        number = booking.number
        id = booking.id
        guard case .decided(let outcome) = booking else {
            details = request ?? details
            return
        }
        self.outcome = outcome
        details.passengerName = outcome.passengerName
        details.email = outcome.email
        details.phone = outcome.phone
        details.language = outcome.language
        details.flightID = outcome.flightID
        details.departsAt = outcome.departsAt
        airports = outcome.airports
        arrivesAt = outcome.arrivesAt
        isFlightCancelled = outcome.reason == .flightCancelled
    }

    /// Updates the summary from its flight, which has the current route and times, and may have been cancelled since.
    mutating func complete(from flights: [String: Flight]) {
        guard let flight = details.flightID.flatMap({ flights[$0] }) else { return }
        details.departsAt = flight.departsAt
        airports = flight.airports
        arrivesAt = flight.arrivesAt
        if flight.status == .cancelled { isFlightCancelled = true }
    }

    var origin: String? { airports.origin.name }

    /// The departure in the origin's time.
    var departure: WallTime? { details.departsAt.map(airports.origin.wallTime) }

    /// The passenger's name; nil if it is unknown or erased.
    var name: String? { details.passengerName.flatMap { $0.isEmpty ? nil : $0 } }

    var status: String {
        successor.map { "exchanged, replaced by \($0)" } ?? outcome?.displayStatus.rawValue ?? "pending"
    }

    /// For example, `14 of Pedro Gil`.
    var numberAndName: String { "\(number)" + (name.map { " of \($0.printable)" } ?? "") }

    /// For example, `Booking 14 of Pedro Gil`.
    var title: String { "Booking \(numberAndName)" }

    /// For example, `AV10`, or `AV10 (cancelled)`.
    var flight: String? { details.flightID.map { $0 + (isFlightCancelled ? " (cancelled)" : "") } }

    /// Adds the rows for the flight, if the booking has a flight.
    func addFlight(to facts: inout Table) {
        guard let flight else { return }
        facts.add(["Flight", .init(flight, isFlightCancelled ? .yellow : nil)])
        if let former = outcome?.movedFrom?.flightID { facts.add(["Moved from", .init(former)]) }
        if let origin { facts.add(["Origin", .init(origin)]) }
        guard let departure = details.departsAt.map(airports.origin.inWords) else { return }
        facts.add([.init(isFlightCancelled ? "Was to depart" : "Departure"), .init(departure)])
        if let arrivesAt, !isFlightCancelled { facts.add(["Arrival", .init(airports.destination.inWords(arrivesAt))]) }
    }

    /// Whether a flight goes to the booking's destination, and from the same origin if both origins are known.
    func hasRoute(of flight: Flight) -> Bool {
        guard outcome?.destination == flight.destination else { return false }
        guard let origin, let other = flight.origin else { return true }
        return origin.folded == other.folded
    }

    /// Adds the rows for the request, its group, and the bookings of an exchange.
    func addIDs(to facts: inout Table) {
        let ids = [
            ("Request", id), ("Group", outcome?.groupID), ("Replaces", outcome?.replaces),
            ("Replaced by", outcome?.replacedBy),
        ]
        for case (let label, let id?) in ids { facts.add([.init(label), .init(id)]) }
    }

    /// Adds the rows for the phone number and the language, if the booking has them.
    func addContact(to facts: inout Table) {
        if let phone = details.phone, !phone.isEmpty { facts.add(["Phone", .init(phone)]) }
        if let language = details.language {
            facts.add(["Language", .init(HistoryFormatter.terminal.languageName(language))])
        }
    }

    /// Prints the details of the booking that a command has affected.
    func writeFacts() {
        var facts = Table([.text(""), .text("")])
        if let email = details.email, !email.isEmpty { facts.add(["E-mail", .init(email)]) }
        addContact(to: &facts)
        if let destination = outcome?.destination { facts.add(["Destination", .init(destination)]) }
        addFlight(to: &facts)
        addIDs(to: &facts)
        facts.write(to: .standard, indent: 4)
    }

    /// A table with one row for each booking.
    static func table(of bookings: [BookingSummary]) -> Table {
        let headings = ["PASSENGER", "DESTINATION", "FLIGHT", "DEPARTURE", "STATUS", "ID"]
        var table = Table([Table.Column.number("NUMBER")] + headings.map(Table.Column.text))
        for booking in bookings {
            let cells: [String?] = [
                "\(booking.number)", booking.name, booking.outcome?.destination, booking.flight,
                booking.departure?.description, booking.status, booking.id,
            ]
            table.add(cells.map { Table.Cell($0 ?? "") })
        }
        return table
    }
}

extension BookingHistory {
    /// The values of the request, with the flight to which the pending booking may have been moved since.
    var pendingDetails: HistoryStep.Details? {
        var details = request?.after
        details?.flightID = steps.compactMap { $0.after?.flightID }.last
        return details
    }
}

extension QueryClient {
    /// Returns summaries of the bookings, completed with their flights and, for pending bookings, with their requests.
    /// Details whose lookup fails are omitted.
    func summaries(of bookings: [BookingStatus]) async -> [BookingSummary] {
        await fetchInstallation()
        var summaries: [BookingSummary] = []
        for booking in bookings {
            var request: HistoryStep.Details?
            if booking.outcome == nil { request = await read(HistoryQuery(requestID: booking.id))?.pendingDetails }
            var summary = BookingSummary(booking, request: request)
            if let id = booking.outcome?.replacedBy {
                summary.successor = bookings.first { $0.id == id }?.number
                if summary.successor == nil { summary.successor = await read(BookingQuery(requestID: id))?.number }
            }
            summaries.append(summary)
        }
        let flights = await flights(summaries.compactMap(\.details.flightID))
        for index in summaries.indices { summaries[index].complete(from: flights) }
        return summaries
    }

    func summary(of booking: BookingStatus) async -> BookingSummary { await summaries(of: [booking])[0] }

    /// Nil if the booking can't be looked up.
    func summary(ofID id: String) async -> BookingSummary? {
        guard let booking = await read(BookingQuery(requestID: id)) else { return nil }
        return await summary(of: booking)
    }
}
