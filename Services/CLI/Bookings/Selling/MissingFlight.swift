import CarameloClient
import CarameloCommandLine
import CarameloContract
import CarameloLanguages

extension Problem {
    /// Whether the request needs a flight, usually because its destination has flights.
    var isMissingFlight: Bool { field == "flight_id" && code == .missing }
}

/// Explains that a booking to a destination with flights needs `--flight`. This is not checked before a request is
/// sent, because only booking-intake knows the setting `REQUIRE_FLIGHT`.
extension Broker {
    /// Prints advice if a request was rejected because it has no flight.
    func adviseFlight(to destination: String?, after problems: [Problem]) {
        guard let destination, problems.contains(where: \.isMissingFlight) else { return }
        Output.error.line(
            "A booking to \(destination.printable) needs a seat: add --flight. \(Self.flightList(to: destination))")
    }

    /// Prints a note beside a price that was quoted without a flight, if the destination has flights.
    func noteFlights(to destination: String) async throws {
        guard !json, try await lookUp({ await $0.read(FlightsQuery(destination: destination)) })?.flights.first != nil
        else { return }
        Output.error.line(
            "\(destination.printable) has flights, so by default a booking needs --flight, and the flight may have "
                + "another price. \(Self.flightList(to: destination))")
    }

    private static func flightList(to destination: String) -> String {
        "To find a flight: bookings flight list --destination \(destination.shellWord.printable) --seats 1"
    }
}
