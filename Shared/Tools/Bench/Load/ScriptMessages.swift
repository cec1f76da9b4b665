import CarameloAMQP
import CarameloContract
import CarameloHarness

/// Encodes the commands of a script as messages, and checks the resulting events and replies.
struct ScriptMessages: Sendable {
    let script: Script
    let requests: NumberedRequests

    /// The AMQP priority that lets the booking of a waiting customer pass a bulk load.
    private static let salePriority: UInt8 = 5

    /// The script's flights, which no other script of the run uses.
    var flights: [FlightSchedule] { timetable?.flights ?? flightsIn40Days }

    /// Nil if the script has no searches.
    var timetable: Timetable? {
        script.searches > 0 ? Timetable(flightsIn40Days, from: "Cali \(script.first) (\(requests.prefix))") : nil
    }

    private var flightsIn40Days: [FlightSchedule] {
        let now = Timestamp.now
        return (0..<script.flights).map { index -> FlightSchedule in
            let (id, destination) = flight(index)
            // The second flight of a sale departs a week after the first.
            let leg = index % script.kind.legs
            let departure = now.advanced(bySeconds: (40 + 7 * leg) * 86_400)
            return FlightSchedule(
                flightID: id, destination: destination, departsAt: departure, seats: script.seatsPerFlight)
        }
    }

    private func flight(_ index: Int) -> (id: String, destination: String) {
        let destinations = requests.destinationsWithFlights
        return ("\(requests.prefix)-f\(script.first).\(index)", destinations[index % destinations.count])
    }

    /// - Parameters:
    ///   - replyQueue: the queue for replies, if the script expects them.
    ///   - held: the seats that a checkout holds on each flight.
    func message(
        for step: Script.Step, replyQueue: String, held: [HoldAnswer.Leg] = []
    ) -> (key: String, message: AMQPMessage) {
        let (key, body) = command(step, held: held)
        var result = message(body, of: step, replyQueue: replyQueue)
        if step.action == .sale { result.priority = Self.salePriority }
        return (key, result)
    }

    /// The first command of a checkout.
    func hold(for step: Script.Step, replyQueue: String) -> (key: String, message: AMQPMessage) {
        let legs = (0..<script.kind.legs).map { leg -> String in
            let id = flight((step.flight ?? 0) + leg).id
            return #"{"flight_id": "\#(id)", "seats": \#(script.kind.seatsPerLeg)}"#
        }
        let list = legs.joined(separator: ", ")
        let body = #"{"hold_id": "\#(holdID(step))", "flights": [\#(list)]}"#
        var hold = message(Array(body.utf8), of: step, replyQueue: replyQueue)
        hold.messageID = holdID(step)
        return (RoutingKey.own(RoutingKey.seatsHold, of: requests.prefix), hold)
    }

    private func holdID(_ step: Script.Step) -> String { "\(requests.prefix)-h\(step.booking)" }

    private func message(_ body: [UInt8], of step: Script.Step, replyQueue: String) -> AMQPMessage {
        var message = AMQPMessage(body: body)
        message.contentType = "application/json"
        message.messageID = requests.id(script.first + step.indices.lowerBound)
        if script.kind.isFromShop { message.appID = requests.prefix }
        if script.kind.expectsReplies {
            message.replyTo = replyQueue
            message.correlationID = "\(script.first + step.indices.lowerBound)"
        }
        return message
    }

    private func command(_ step: Script.Step, held: [HoldAnswer.Leg]) -> (key: String, body: [UInt8]) {
        let id = requests.id(step.booking)
        switch step.action {
        case .seat where script.kind == .browse, .family, .sale:
            let members = step.indices.map { request(script.first + $0, of: step, held: held) }
            let head = #"{"group_id": "\#(requests.prefix)-g\#(step.booking)", "requests": ["#
            return (RoutingKey.bookingGroup, Array(head.utf8) + members.joined(separator: ",".utf8) + Array("]}".utf8))
        case .request, .seat:
            return (RoutingKey.bookingRequest, request(step.booking, of: step, held: held))
        case .change:
            let body = #"{"request_id": "\#(id)", "passenger_name": "\#(Self.newName(step.booking))"}"#
            return (RoutingKey.own(RoutingKey.bookingChange, of: requests.prefix), Array(body.utf8))
        case .tripChange:
            let ids = (0..<step.indices.count).map { #""\#(requests.id(step.booking + $0))""# }.joined(separator: ", ")
            let body = #"{"request_ids": [\#(ids)], "passenger_name": "\#(Self.newName(step.booking))"}"#
            return (RoutingKey.own(RoutingKey.tripChange, of: requests.prefix), Array(body.utf8))
        case .cancellation:
            let body = #"{"request_id": "\#(id)"}"#
            return (RoutingKey.own(RoutingKey.bookingCancel, of: requests.prefix), Array(body.utf8))
        }
    }

    private func request(_ number: Int, of step: Script.Step, held: [HoldAnswer.Leg]) -> [UInt8] {
        var request = requests.request(number)
        if step.action == .sale {
            request = requests.request(number, ofSale: step.booking)
        } else if number != step.booking {
            // A family's members share an address and a name, because `trip.change` corrects only a common name.
            let head = requests.request(step.booking)
            request.email = head.email
            request.name = head.name
        }
        let leg = script.leg(at: number - script.first)
        if let firstFlight = step.flight {
            let (id, destination) = flight(firstFlight + leg)
            request.destination = destination
            request.more = #", "flight_id": "\#(id)""#
        }
        if leg < held.count {
            let price = held[leg].price(hasPet: request.hasPet, hasPromotion: request.hasPromotion)
            request.more += #", "hold_id": "\#(holdID(step))", "expected_total": \#(price.total)"#
        }
        return request.body
    }

    private static func newName(_ booking: Int) -> String { "Viajero \(booking)" }

    /// Maps an event to the index of its outcome, and checks that the event is the expected result of the command.
    /// - Returns: nil if the event is not about this script.
    func classify(event: AMQPMessage) -> (index: Int, isCorrect: Bool)? {
        guard let number = requests.number(in: event.body) else { return nil }
        guard event.type == RoutingKey.bookingChanged || event.type == RoutingKey.bookingCancelled else {
            guard let index = script.index(ofBooking: number) else { return nil }
            return (index, event.type == RoutingKey.bookingConfirmed)
        }
        guard let index = script.index(ofAmendment: number) else { return nil }
        let step = script.step(at: index)
        if step.action == .cancellation { return (index, event.type == RoutingKey.bookingCancelled) }
        return (
            index, event.type == RoutingKey.bookingChanged && event.bodyContains("\"\(Self.newName(step.booking))\"")
        )
    }

    /// Maps a reply to the index of its command's first outcome, and checks that the reply reports success.
    func classify(reply: AMQPMessage) -> (index: Int, isCorrect: Bool)? {
        guard let index = index(ofReply: reply) else { return nil }
        let isBooking = script.step(at: index).action.isBooking
        return (index, reply.bodyContains(isBooking ? #""status":"confirmed""# : #""ok":true"#))
    }

    /// The index of the first outcome of the answered command; nil if the command does not belong to this script.
    func index(ofReply reply: AMQPMessage) -> Int? {
        reply.correlationID.flatMap { Int($0) }.flatMap(script.index(ofBooking:))
    }

    /// The index of the outcome that a mail is about; nil if the booking does not belong to this script.
    func index(ofMail messageID: String) -> Int? {
        requests.number(inMessageID: messageID).flatMap(script.index(ofBooking:))
    }
}

extension AMQPMessage {
    /// Searches the raw body, because decoding it would take CPU time from the measured services.
    fileprivate func bodyContains(_ text: String) -> Bool { body.index(following: Array(text.utf8)) != nil }
}
