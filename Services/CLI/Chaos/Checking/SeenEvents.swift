import CarameloAMQP
import CarameloContract
import CarameloModel

/// The deduplicated events that a probe has received, and the violations found in their properties and duplicates.
package struct SeenEvents: Sendable {
    package struct SeenEvent: Sendable {
        package let body: [UInt8]
        /// How often the event was published.
        package internal(set) var copies = 1

        package func integer(_ name: String) -> Int64? { (try? JSON.object(body))?[name]?.integer }
        package func string(_ name: String) -> String? { (try? JSON.object(body))?[name]?.string }
    }

    private let translator: Translator
    private let isOurs: @Sendable (String) -> Bool
    /// The events by event id.
    package private(set) var events: [String: SeenEvent] = [:]
    /// The number of distinct events, by event name.
    private(set) var counts: [String: Int] = [:]
    /// The outcomes by request id.
    package private(set) var outcomes: [String: Outcomes] = [:]
    /// The event ids of each request, by event name.
    package private(set) var byRequest: [String: [String: String]] = [:]
    /// The details of each booking after each of its changes, by request id and by the event's field `change`.
    package private(set) var changes: [String: [Int: Details]] = [:]
    /// The epoch of each event in ``changes``, if its event id contains an epoch.
    private var epochsOfChanges: [String: [Int: Int]] = [:]
    /// The violations of the contract.
    package private(set) var differences: [Difference] = []

    /// - Parameter isOurs: selects the request ids to watch; others are ignored.
    package init(_ translator: Translator, isOurs: @escaping @Sendable (String) -> Bool = { _ in true }) {
        self.translator = translator
        self.isOurs = isOurs
    }

    /// Whether a booking's changes are numbered consecutively from 1. Numbers may be skipped only when the epoch
    /// changes.
    func hasAllChanges(_ requestID: String) -> Bool {
        let numbers = [0] + changes[requestID, default: [:]].keys.sorted()
        let epochs = epochsOfChanges[requestID] ?? [:]
        return zip(numbers, numbers.dropFirst()).allSatisfy { $1 == $0 + 1 || epochs[$0] != epochs[$1] }
    }

    /// The number of additional copies of events that were published.
    package var repeated: Int { events.values.reduce(0) { $0 + $1.copies - 1 } }

    package func event(_ name: String, of requestID: String) -> SeenEvent? {
        byRequest[requestID]?[name].flatMap { events[$0] }
    }

    /// Adds a received message.
    /// - Parameter isRedelivered: whether the broker has delivered the message to the probe before. A redelivery does
    ///   not count as another publication.
    /// - Returns: the request id, if the message is a new outcome or cancellation.
    @discardableResult
    package mutating func add(_ message: AMQPMessage, isRedelivered: Bool = false) -> String? {
        let id = message.messageID ?? ""
        if let known = events[id] {
            if !isRedelivered { events[id]?.copies += 1 }
            if message.body != known.body {
                let bodies = [known.body, message.body].map { String(decoding: $0, as: UTF8.self) }
                report(
                    known.string("request_id") ?? id,
                    "\(id) was published again with a different body: \(bodies.joined(separator: ", then "))")
            }
            return nil
        }
        guard let object = try? JSON.object(message.body), let name = object["event"]?.string,
            let requestID = object["request_id"]?.string
        else {
            report(id, "is unreadable: \(String(decoding: message.body, as: UTF8.self))")
            return nil
        }
        guard isOurs(requestID) else { return nil }
        events[id] = SeenEvent(body: message.body)
        counts[name, default: 0] += 1
        if object["event_id"]?.string != id { report(requestID, "\(id) has another event_id") }
        let isDescribed = message.type == name && message.contentType == "application/json" && message.isPersistent
        if !isDescribed || message.timestamp == nil || message.appID == nil {
            report(requestID, "\(id) lacks properties: \(message)")
        }
        if name == RoutingKey.bookingChanged {
            guard let change = try? JSON.decode(BookingChanged.self, from: message.body) else {
                report(requestID, "\(id) is unreadable")
                return nil
            }
            let details = translator.details(change.booking)
            epochsOfChanges[requestID, default: [:]][change.change] = change.booking.epoch
            if changes[requestID, default: [:]].updateValue(details, forKey: change.change) != nil {
                report(requestID, "has two changes \(change.change)", .duplicated)
            }
            return nil
        }
        if let other = byRequest[requestID, default: [:]].updateValue(id, forKey: name) {
            report(requestID, "has two \(name): \(other) and \(id)", .duplicated)
        }
        guard let outcome = try? JSON.decode(BookingOutcome.self, from: message.body),
            name == "booking.\(outcome.status.rawValue)"
        else { return nil }
        if outcome.status == .confirmed, (outcome.departsAt == nil) != (outcome.flightID == nil) {
            report(requestID, "\(id) has only one of flight_id and departs_at")
        }
        if let currency = outcome.currency, currency != translator.currency {
            report(requestID, "\(id) is in \(currency), but the installation's currency is \(translator.currency)")
        }
        record(translator.outcome(outcome), of: requestID)
        return requestID
    }

    private mutating func record(_ outcome: Outcome, of requestID: String) {
        if outcome.status == .cancelled {
            outcomes[requestID, default: Outcomes()].cancelled = outcome
        } else if outcomes[requestID, default: Outcomes()].decided == nil {
            outcomes[requestID, default: Outcomes()].decided = outcome
        } else {
            report(requestID, "has a second final outcome: \(outcome)", .duplicated)
        }
    }

    private mutating func report(_ subject: String, _ problem: String, _ kind: Difference.Kind = .unexpected) {
        differences.append(Difference(subject, problem, kind))
    }
}
