import ArgumentParser
import CarameloClient
import CarameloCommandLine
import CarameloContract

/// Produces sample data for the pages that `./dev demo --keep` leaves running.
struct Samples: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Publishes invalid requests, and prints a year of bookings as CSV for bookings import --history.")

    /// Message bodies that become dead letters.
    private static let malformed = [
        "Hello, I would like to fly to Cali.",
        #"["request_id", "web-17"]"#,
        #"{"request_id": "web-18", "passenger_name": "Ju"#,
        #"{"passenger_name": "Juan Pérez", "passenger_age": 9, "email": "juan@example.com", "destination": "Cali"}"#,
        request("an id with spaces", age: 34, to: "Cali"),
    ]
    private static let rejected = [request("web-19", age: 34, to: "Atlantis"), request("web-20", age: 131, to: "Cali")]

    private static func request(_ id: String, age: Int, to destination: String) -> String {
        """
        {"request_id": "\(id)", "passenger_name": "Zoë Krüger", "passenger_age": \(age), "email": "zoe@example.com", \
        "destination": "\(destination)"}
        """
    }

    func run() async throws {
        let shop = Shop(client: try BookingClient(name: "caramelo-demo"))
        let messages = (Self.malformed + Self.rejected).map {
            ClientMessage(RoutingKey.bookingRequest, Array($0.utf8))
        }
        try await shop.client.publish(messages, timeout: Sale.timeout)
        let history = SampleHistory(
            destinations: try await shop.ask(DestinationsQuery()).destinations,
            today: Day(of: .now, secondsFromGMT: -5 * 3600))
        Output.standard.write(history.csv(seed: 7))
        await shop.client.close()
    }
}
