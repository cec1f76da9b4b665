import CarameloChecking
import CarameloHarness
import CarameloRandom

/// Generates the requests of a run from their numbers. The same number always gives the same request, apart from the
/// run's prefix.
struct NumberedRequests: Sendable {
    /// The prefix of this run's ids and addresses, which is unique to the run.
    let prefix: String

    /// The run's own destinations, so that the report shows its bookings separately.
    var destinations: [String] { destinationsWithoutFlights + destinationsWithFlights }
    var destinationsWithFlights: [String] { ["Medellín", "Leticia", "Pasto"].map { "\($0) (\(prefix))" } }
    /// Only these destinations can be booked without a flight.
    private var destinationsWithoutFlights: [String] {
        ["San Andrés", "Cartagena", "Bogotá"].map { "\($0) (\(prefix))" }
    }

    func id(_ number: Int) -> String { "\(prefix)-\(number)" }

    /// Generates a valid request from one of 2,000 customers. About one request in seven is for a child, and about one
    /// in seven has a pet.
    func request(_ number: Int) -> SampleRequest {
        var random = SeededGenerator(seed: UInt64(number))
        var request = SampleRequest()
        request.id = id(number)
        request.name = "Pasajero \(number)"
        request.age = random.number(1...80)
        request.email = "p\(random.number(1...2_000)).\(prefix)@example.com"
        request.destination = destinationsWithoutFlights[random.number(0...2)]
        request.hasPet = random.happens(15)
        request.hasPromotion = random.happens(30)
        return request
    }

    /// Generates a request of a sale, whose requests alternate between an adult and a child. Each sale has a new
    /// address, so it causes a welcome mail and stays far below `MAIL_HOURLY_LIMIT`.
    /// - Parameter first: the number of the sale's first request.
    func request(_ number: Int, ofSale first: Int) -> SampleRequest {
        let isAdult = (number - first).isMultiple(of: 2)
        var request = SampleRequest()
        request.id = id(number)
        request.name = isAdult ? "Pasajero \(first)" : "Menor \(first)"
        request.age = isAdult ? 35 : 8
        request.email = "n\(first).\(prefix)@example.com"
        return request
    }

    /// Extracts the request number from a mail's `Message-ID`, such as `<bench1-5.trip.1f@example.com>`; nil if the
    /// mail belongs to another run.
    func number(inMessageID messageID: String) -> Int? {
        let head = "<\(prefix)-"
        guard messageID.hasPrefix(head) else { return nil }
        let digits = messageID.dropFirst(head.count).prefix(while: { $0 != "." })
        return Int(digits)
    }

    /// Extracts the request number from the body of a request or outcome; nil if the body belongs to another run.
    func number(in body: [UInt8]) -> Int? {
        var next = 0
        while let start = body.index(following: quotedPrefix, from: next) {
            next = start
            let digits = body[start...].prefix { (0x30...0x39).contains($0) }
            // Require the closing quote, because event ids also begin with the request id.
            guard !digits.isEmpty, digits.count < 18, body[digits.endIndex...].first == UInt8(ascii: "\"") else {
                continue
            }
            return digits.reduce(0) { $0 * 10 + Int($1 - 0x30) }
        }
        return nil
    }

    private let quotedPrefix: [UInt8]

    init(prefix: String) {
        self.prefix = prefix
        quotedPrefix = Array("\"\(prefix)-".utf8)
    }
}
