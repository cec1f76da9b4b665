import CarameloClient
import CarameloContract
import CarameloRandom
import CarameloSupport
import Testing

/// A person of ``ErasureModelTests``, with random bookings and dead letters. Every name, address and comment of the
/// person contains ``marker``, and no id does.
struct ModelPerson: Sendable {
    enum Contact: CaseIterable {
        case own
        /// The person corrects a mistyped address after booking.
        case corrected
        /// The person shares the address of an agency, and is erased by trip.
        case agency
        /// The person's only request is rejected for its address, and is erased by its id.
        case unusable
    }

    static let agencyAddress = "office@agency.example"

    let contact: Contact
    let marker: String
    /// The prefix of the ids of the person's bookings and dead letters.
    let prefix: String
    /// The request ids of the person's stored bookings.
    private(set) var bookings: [String] = []
    /// The message ids of the person's dead letters.
    private(set) var letters: [String] = []

    init(number: Int, contact: Contact) {
        self.contact = contact
        marker = "zq\(number)qz"
        prefix = "p\(number)-"
    }

    var address: String { contact == .agency ? Self.agencyAddress : "\(marker)@example.com" }
    private var firstAddress: String { contact == .corrected ? "\(marker)@exmaple.com" : address }
    private var name: String { "Ana \(marker)" }

    /// The command that erases the person.
    var command: CustomerForget {
        var command = CustomerForget(email: contact == .unusable ? "" : address)
        command.requestIDs = contact == .agency || contact == .unusable ? bookings : nil
        return command
    }

    /// The equivalent arguments of `bookings forget`.
    var arguments: [String] {
        switch contact {
        case .own, .corrected: [address]
        case .agency: [address, "--trip", prefix + "trip"] + bookings.dropFirst(2).flatMap { ["--booking", $0] }
        case .unusable: ["--booking", prefix + "rejected"]
        }
    }

    private func request(_ suffix: String, email: String) -> BookingRequest {
        BookingRequest(
            requestID: prefix + suffix, passengerName: name, passengerAge: 30, email: email, destination: "Cartagena")
    }

    mutating func createBookings(_ random: inout SeededGenerator, _ system: TestSystem) async throws {
        if contact != .unusable { try await createTrip(&random, system) }
        guard contact == .unusable || random.happens(60) else { return }
        var request = SampleRequest()
        (request.id, request.name) = (prefix + "rejected", name)
        request.email = contact == .unusable ? "\(marker).example.com" : address
        request.destination = name
        request.more = random.one(of: ["", #", "flight_id": "\#(marker)""#, #", "\#(name)": true"#]) ?? ""
        #expect(try await system.book(request).status == .rejected)
        bookings.append(request.id)
    }

    private mutating func createTrip(_ random: inout SeededGenerator, _ system: TestSystem) async throws {
        let legs = ["out", "back"].map { request($0, email: firstAddress) }
        let members = legs.map { String(decoding: JSON.encode($0), as: UTF8.self) }.joined(separator: ",")
        let group = #"{"group_id": "\#(prefix)trip", "requests": [\#(members)]}"#
        _ = try await system.client.ask("booking.group", Array(group.utf8), timeout: .hang)
        bookings += [prefix + "out", prefix + "back"]
        var commands: [(key: String, leg: String, fields: String)] = []
        if random.happens(50) { commands.append(("booking.comment", "back", #", "text": "I am \#(name).""#)) }
        if random.happens(60) { commands.append(("booking.cancel", "back", "")) }
        if contact == .corrected { commands.append(("booking.change", "out", #", "email": "\#(address)""#)) }
        for (key, leg, fields) in commands {
            #expect(try await system.ask(key, #"{"request_id": "\#(prefix)\#(leg)"\#(fields)}"#).ok, "\(key)")
        }
    }

    /// Sends commands that become dead letters, because they are invalid and have no `reply_to`.
    mutating func createLetters(_ random: inout SeededGenerator, _ system: TestSystem) async throws {
        let id = random.one(of: bookings) ?? ""
        var commands = [("booking.change", #"{"request_id": "\#(id)", "passenger_name": "\#(name)", "phone": 7}"#)]
        if contact != .unusable {
            for email in Set([firstAddress, address]).sorted() where random.happens(60) {
                commands.append(("booking.request", #"{"passenger_name": "\#(name)", "email": "\#(email)"}"#))
            }
        }
        if random.happens(30) {
            let ids = #""request_ids": ["\#(id)", "stranger"]"#
            commands.append(("trip.change", #"{\#(ids), "passenger_name": "\#(name)", "phone": 7}"#))
        }
        for (key, body) in commands { try await sendLetter(key, body, system) }
    }

    /// Sends a new order that becomes a dead letter, because it has no request id.
    mutating func orderAgain(_ system: TestSystem) async throws {
        try await sendLetter("booking.request", #"{"passenger_name": "\#(name)", "email": "\#(address)"}"#, system)
    }

    private mutating func sendLetter(_ key: String, _ body: String, _ system: TestSystem) async throws {
        let id = "\(prefix)letter\(letters.count)"
        try await system.client.publish(ClientMessage(key, Array(body.utf8), messageID: id), timeout: .hang)
        letters.append(id)
    }
}
