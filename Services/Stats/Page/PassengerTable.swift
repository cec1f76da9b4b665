import CarameloClient
import CarameloContract
import CarameloHTML
import CarameloHistory
import CarameloLanguages
import CarameloLedger
import CarameloWebPages
import CarameloWorkbook

/// The passengers of a flight, as an HTML table and as a download.
struct PassengerTable {
    private(set) var passengers: [Passenger]
    /// The passengers who have a seat but must be called. For a cancelled flight, they are among the moved passengers.
    var seatedToCall: [Passenger]
    private let flightID: String
    private let lostSeat: Bool
    private let context: RequestContext

    /// Reads all passengers. Returns nil if any page is missing, because a partial list would look complete at the
    /// gate.
    /// - Parameter lostSeat: whether to list the passengers whose bookings were cancelled with the flight. That list is
    ///   in booking order, which keeps a family together for one phone call. The boarding list is sorted by name.
    init?(of flightID: String, lostSeat: Bool, _ queries: QueryClient, _ context: RequestContext) async {
        self.flightID = flightID
        self.lostSeat = lostSeat
        self.context = context
        var query = PassengersQuery(flightID: flightID)
        query.lostSeat = lostSeat ? true : nil
        guard let all = await queries.passengers(query), let others = await queries.seatedPassengersToCall(of: flightID)
        else { return nil }
        (passengers, seatedToCall) = (all, others)
        if lostSeat { return }
        let named = passengers.map { (name: Text.folded($0.passengerName), passenger: $0) }
        passengers = named.sorted { $0.name < $1.name }.map(\.passenger)
    }

    /// The total that the confirmed passengers have paid, including taxes. Nil if the sum overflows.
    var revenue: Int? { passengers.compactMap(\.totalPrice).checkedSum }

    var html: HTML {
        let groups = Dictionary(grouping: passengers.compactMap(\.groupID)) { $0 }.mapValues(\.count)
        return HTML {
            peopleTable(headings) { for passenger in passengers { row(passenger, groups) } }
            download.buttons
        }
    }

    /// The passengers who have a seat but must be called, with a table for each reason.
    @HTMLBuilder var seatedToCallHTML: HTML {
        let byWarning = Dictionary(grouping: seatedToCall, by: warning)
        for (warning, passengers) in byWarning.sorted(by: { $0.key < $1.key }) {
            tag("p", ["class": "alert"]) { warning }
            peopleTable(headings) { for passenger in passengers { row(passenger, [:]) } }
        }
        if lostSeat, passengers.isEmpty { download.buttons }
    }

    private func warning(about passenger: Passenger) -> String {
        let mail = context.localized("The latest mail has not arrived.", "El último correo no ha llegado.")
        return [passenger.outOfOrder?.warning(in: context.language), passenger.mailFailed == true ? mail : nil]
            .compactMap(\.self).joined(separator: " ")
    }

    /// The boarding list or, with `lostSeat`, the list of all passengers to call. A passenger who has a seat but must
    /// be called has a note.
    var download: PageTable {
        let notes = Dictionary(seatedToCall.map { ($0.bookingNumber, warning(about: $0)) }) { $1 }
        let headings = headings + (notes.isEmpty ? [] : [context.localized("Note", "Nota")])
        let rows: [[Spreadsheet.Cell]] = (passengers + (lostSeat ? seatedToCall : [])).map { passenger in
            let note: [Spreadsheet.Cell] = notes.isEmpty ? [] : [.text(notes[passenger.bookingNumber] ?? "")]
            return [
                .text(passenger.passengerName), .number(passenger.passengerAge),
                .text(passenger.hasPet ? context.localized("yes", "sí") : ""), .text(passenger.groupID ?? ""),
                .number(passenger.bookingNumber), .text(passenger.email), .text(passenger.phone ?? ""),
            ] + note
        }
        return PageTable(
            sheet: Spreadsheet(title: flightID, headings: headings, rows: rows), path: "/flights",
            query: ["id": flightID, "to_call": lostSeat ? "1" : nil], formatter: context.formatter)
    }

    private var headings: [String] {
        [
            context.localized("Passenger", "Pasajero"), context.localized("Age", "Edad"),
            context.localized("Pet", "Mascota"),
            context.localized("Group", "Grupo"), context.localized("Booking", "Reserva"),
            context.localized("E-mail", "Correo"),
            context.localized("Phone", "Teléfono"),
        ]
    }

    /// - Parameter groups: how many passengers of each group are on this list.
    private func row(_ passenger: Passenger, _ groups: [String: Int]) -> HTML {
        let age = passenger.passengerAge
        return tag("tr") {
            tag("td") { link(context.name(ofPassenger: passenger.passengerName), bookingPath(passenger.requestID)) }
            tag("td") {
                age == 1 ? context.localized("1 year", "1 año") : context.localized("\(age) years", "\(age) años")
            }
            tag("td") { if passenger.hasPet { context.localized("with a pet", "con mascota") } }
            tag("td") {
                if let group = passenger.groupID, let size = groups[group], size > 1 {
                    link(
                        context.localized("group of \(size)", "grupo de \(size)"),
                        (["text": group] as Form).link("/find"))
                }
            }
            tag("td") { context.number(ofBooking: passenger.bookingNumber) }
            tag("td") { passenger.email }
            tag("td") { if let phone = passenger.phone { phoneLink(phone) } }
        }
    }
}
