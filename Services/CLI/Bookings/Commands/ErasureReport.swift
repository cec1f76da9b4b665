import CarameloClient
import CarameloCommandLine
import CarameloContract
import CarameloLanguages

/// Decodes the reply to `customer.forget`, and prints it as text.
struct ErasureReport: Decodable, Sendable {
    let reply: CommandReply
    /// The names of the lists that the service has truncated.
    private let cut: [String]

    private enum CodingKeys: CodingKey { case cut }

    init(from decoder: any Decoder) throws {
        reply = try CommandReply(from: decoder)
        cut = try decoder.container(keyedBy: CodingKeys.self).decodeIfPresent([String].self, forKey: .cut) ?? []
    }

    var hasUpcomingFlight: Bool { reply.upcoming?.isEmpty == false || cut.contains("upcoming") }

    /// - Parameter client: used in a preview to look up the bookings with upcoming flights.
    func write(isPreview: Bool, asking client: BookingClient) async {
        let output = Output.standard
        let count = reply.bookings ?? 0
        let verb = isPreview ? "would be" : count == 1 ? "was" : "were"
        output.line("\(NumberFormat.count(count)) \(count == 1 ? "booking" : "bookings") \(verb) erased.")
        if isPreview { await writeUpcoming(asking: client) }
        if let pending = reply.pending, !pending.isEmpty {
            output.line(
                "These bookings are pending, and keep the address. Repeat the command when they have an outcome:")
            for id in pending { output.line("  bookings status \(id.printable)") }
            printIfTruncated(of: "pending")
        }
        if let letters = reply.letters, !letters.isEmpty || cut.contains("letters") {
            output.line("Dead letters about these bookings, or with the address:")
            for id in letters { output.line("  dead-letter show \(id.printable)") }
            printIfTruncated(of: "letters")
            output.line("To delete a dead letter: dead-letter discard ID --purge --why erasure")
        }
        for remark in reply.remarks { Output.error.line(remark) }
    }

    /// Warns if passengers were erased before their flights.
    func warnOfFlights() {
        guard let upcoming = reply.upcoming, !upcoming.isEmpty else { return }
        let ids = upcoming.joined(separator: ", ").printable + (cut.contains("upcoming") ? ", and more" : "")
        Output.error.line(
            Output.error.styled("Warning: ", .yellow)
                + "These bookings were erased before the flight, so they have no name at the gate and get no mails: \(ids)"
        )
    }

    private func writeUpcoming(asking client: BookingClient) async {
        guard let upcoming = reply.upcoming, !upcoming.isEmpty else { return }
        Output.standard.line("Bookings with an upcoming flight:")
        var table = Table([.text("REQUEST"), .text("PASSENGER"), .text("FLIGHT"), .text("DEPARTS")])
        await QueryClient(client, deadline: .now + .seconds(10), scope: nil).fetchInstallation()
        var isResponsive = true
        for id in upcoming {
            let answer = isResponsive ? try? await client.ask(BookingQuery(requestID: id), timeout: .seconds(10)) : nil
            isResponsive = answer != nil
            var booking: BookingOutcome?
            if case .answered(.decided(let outcome)) = answer { booking = outcome }
            let departure = booking.flatMap { $0.departsAt.map($0.airports.origin.labeled) }
            table.add([id, booking?.passengerName, booking?.flightID, departure].map { .init($0 ?? "") })
        }
        table.write(to: .standard, indent: 2)
        printIfTruncated(of: "upcoming")
    }

    private func printIfTruncated(of list: String) {
        if cut.contains(list) { Output.standard.line("  … (this list is incomplete)") }
    }
}
