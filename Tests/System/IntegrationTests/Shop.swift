import CarameloAMQP
import CarameloContract
import CarameloSupport
import Foundation
import Testing

/// A test publisher that sends all its messages on one channel, without waiting for replies in between.
final class Shop {
    static let name = "shop-7"

    /// The AMQP properties that a command carries.
    enum CommandStyle: CaseIterable {
        /// `message_id`, `correlation_id` and `reply_to`.
        case withReply
        /// No ids and no reply address, so identical commands cannot be distinguished.
        case bare
    }

    /// The latest reply to each command, keyed by the command's `correlation_id`.
    private(set) var answers: [String: CommandReply] = [:]
    /// The `booking.changed` events of each booking, without exact duplicates.
    private var events: [String: Set<[UInt8]>] = [:]
    private var raw: RawChannel
    private let style: CommandStyle

    /// Declares the queues for replies and events. The exchanges must already exist.
    init(_ system: TestSystem, _ style: CommandStyle = .withReply) throws {
        var raw = try RawChannel(system.amqpURL)
        try raw.listen("answers")
        try raw.listen("events", to: "booking_notifications")
        self.raw = raw
        self.style = style
    }

    // MARK: Sending

    /// - Returns: the key under which ``answers`` will store the reply.
    @discardableResult
    func send(_ key: String, _ body: String, _ style: CommandStyle? = nil) throws -> String {
        let id = UUID().uuidString
        var message = AMQPMessage(body: Array(body.utf8))
        message.appID = Self.name
        if style ?? self.style == .withReply {
            message.messageID = id
            message.correlationID = id
            message.replyTo = "answers"
        }
        try raw.publish(message, to: "bookings", key: key)
        return id
    }

    static func request(_ id: String, on flight: String? = nil) -> String {
        var request = SampleRequest()
        request.id = id
        if let flight { request.more = #", "flight_id": "\#(flight)""# }
        return String(decoding: request.body, as: UTF8.self)
    }

    func request(_ id: String, on flight: String? = nil) throws {
        try send("booking.request", Self.request(id, on: flight), .bare)
    }

    /// Sends `booking.VERB` with a publisher's name in the routing key.
    /// - Parameter fields: the fields of the body other than `request_id`.
    @discardableResult
    func command(
        _ verb: String, _ id: String, _ fields: [String: String] = [:], as publisher: String = Shop.name,
        _ style: CommandStyle? = nil
    ) throws -> String {
        let members = ([("request_id", id)] + fields.sorted { $0.key < $1.key }).map { #""\#($0.0)": "\#($0.1)""# }
        return try send("booking.\(verb).\(publisher)", "{\(members.joined(separator: ", "))}", style)
    }

    /// Sends one `booking.change` for each passenger name, in order.
    @discardableResult
    func rename(_ id: String, to names: [String]) throws -> [String] {
        try names.map { try command("change", id, ["passenger_name": $0]) }
    }

    @discardableResult
    func schedule(_ flight: String, to destination: String = "San Andrés", seats: Int) throws -> String {
        let body = """
            {"flight_id": "\(flight)", "destination": "\(destination)", "departs_at": "2100-01-01T00:00:00Z", \
            "seats": \(seats)}
            """
        return try send("flight.schedule", body, .withReply)
    }

    // MARK: Receiving

    /// Waits like `eventually`, but also receives replies and events, which keeps the connection alive.
    func wait(_ what: String, until condition: () async throws -> Bool) async throws {
        try await eventually(what) {
            try receive()
            return try await condition()
        }
    }

    /// Waits for the replies to the given commands, and returns the replies in the same order.
    func answers(to commands: [String]) async throws -> [CommandReply] {
        try await wait("\(commands.count) answers") { commands.allSatisfy { answers[$0] != nil } }
        return commands.compactMap { answers[$0] }
    }

    func expectDone(_ commands: [String], sourceLocation: SourceLocation = #_sourceLocation) async throws {
        let others = try await answers(to: commands).filter { $0 != .done }
        #expect(others.isEmpty, sourceLocation: sourceLocation)
    }

    /// Returns the `booking.changed` events received for a booking, sorted by change number.
    func changes(of id: String) throws -> [BookingChanged] {
        try events[id, default: []].map { try JSON.decode(BookingChanged.self, from: $0) }
            .sorted { $0.change < $1.change }
    }

    /// Waits for the event with the last name and for all earlier events. Then expects exactly one change for each
    /// name, in order.
    func expectNames(of id: String, _ names: [String], sourceLocation: SourceLocation = #_sourceLocation) async throws {
        let finalNameCount = names.count { $0 == names.last }
        try await wait("the changes of \(id) are announced") {
            let changes = try changes(of: id)
            let hasGaps = Set(changes.map(\.change)).count != changes.last?.change
            return !hasGaps && changes.count { $0.booking.passengerName == names.last } >= finalNameCount
        }
        let announced = try changes(of: id)
        #expect(announced.compactMap(\.booking.passengerName) == names, "\(id)", sourceLocation: sourceLocation)
        #expect(announced.map(\.change) == Array(1...names.count), "\(id)", sourceLocation: sourceLocation)
    }

    /// Counts the waiting messages and the consumers of a queue.
    func counts(of queue: String) throws -> (messages: Int, consumers: Int)? { try raw.counts(of: queue) }

    private func receive() throws {
        for delivery in try raw.take(.max, within: 0.02) {
            let message = delivery.message
            if delivery.routingKey == "answers", let command = message.correlationID {
                answers[command] = try JSON.decode(CommandReply.self, from: message.body)
            } else if message.type == RoutingKey.bookingChanged {
                let id = try JSON.decode(BookingChanged.self, from: message.body).booking.requestID
                events[id, default: []].insert(message.body)
            }
        }
    }
}

extension TestSystem {
    /// Counts the unfinished commands in the inbox.
    func storedCommands() async throws -> Int { try await stored("SELECT count(*) FROM inbox") }
}
