import CarameloContract
import Testing

@testable import CarameloBookings

@Suite("Mistyped and pasted input")
struct TypingMistakeTests {
    private static let id = "1bc8932c-8d2b-4a7e-9c41-5b6f0e2d56a9"

    @Test(arguments: [
        ("11", "11"), (" #11. ", "11"), ("Número de reserva: 11", "11"), ("Reserva n.º 11", "11"),
        ("Reserva No. 11", "11"), ("Número de reserva: 11 · Destino: Cartagena · Total: $ 302.500", "11"),
        ("Re: Booking 11 to Cali: confirmed", "11"), ("Mi reserva es la 11. Gracias", "11"),
        ("\(id).1", "\(id).1"), ("Solicitud: \(id).2", "\(id).2"), ("\u{200B}\(id)\u{a0}", id),
        ("booking-7", "booking-7"),
        ("Marta Ruiz <marta@example.com>", "marta@example.com"), ("mailto:m@example.com?subject=x", "m@example.com"),
        ("m.o'neil@example.com.", "m.o'neil@example.com"), ("Pasajero: Marta  Ñáñez", "Marta Ñáñez"),
        ("J. Pérez", "J. Pérez"), ("“Marta Ruiz”", "Marta Ruiz"), ("...", "..."), ("", ""),
    ])
    func pasted(text: String, searchTerm: String) { #expect(PastedText.searchTerm(of: text) == searchTerm) }

    private static let airports = ["Bogotá", "Cali", "Cartagena", "San Andrés", "Santa Marta"]

    @Test(arguments: [
        ("cali", "Cali"), ("Calli", "Cali"), ("Cail", "Cali"), ("bogota", "Bogotá"), ("SanAndres", "San Andrés"),
        ("Cartajena", "Cartagena"), ("Cartagena de Indias", "Cartagena"), ("Santa Martha ", "Santa Marta"),
    ])
    func near(name: String, meant: String) { #expect(NearDestination.of(name, among: Self.airports) == meant) }

    @Test(arguments: ["Cali", "Bogota\u{301}", "Pasto", "San Gil", "California", "", "?"])
    func notNear(name: String) { #expect(NearDestination.of(name, among: Self.airports) == nil) }

    @Test("a search continues through empty pages, and stops sooner after a match")
    func search() {
        var search = PagedSearch(FindQuery(text: "marta"), isExhaustive: false)
        var exhaustive = PagedSearch(FindQuery(text: "marta"), isExhaustive: true)
        search.add(FoundBookings(bookings: [], next: "900"))
        #expect(search.continues(after: .seconds(9)) && !search.continues(after: .seconds(11)))
        let page = FoundBookings(bookings: [.pending(requestID: "a", bookingNumber: 850)], next: "800")
        search.add(page)
        #expect(search.query.after == "800")
        #expect(search.continues(after: .seconds(1)) && !search.continues(after: .seconds(3)))
        exhaustive.add(page)
        #expect(exhaustive.continues(after: .seconds(3600)))
        exhaustive.add(FoundBookings(bookings: [], next: nil))
        #expect(!exhaustive.continues(after: .zero))
    }
}
