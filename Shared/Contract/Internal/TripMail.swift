/// From booking-intake to notifier: the events that one command has caused for the bookings of one trip and address.
/// notifier announces these events in one mail.
///
/// The message is the first event with the additional member `trip_mail`.
package struct TripMail: Codable, Sendable, Equatable {
    package var outcomes: [BookingOutcome] = []
    package var changes: [BookingChanged] = []
    /// Whether the events are the new confirmations of all bookings that the trip has at this address, and the flights
    /// are in order. The mail then needs no further data about the trip.
    package var isWholeTrip = false

    /// The maximum size of the message in bytes. The events of the largest exchange exceed the usual limit.
    package static let maxBodySize = 1 << 20

    package init() {}

    /// The events, ordered by booking number.
    package var events: [any Event] {
        let numbered: [(number: Int, event: any Event)] =
            outcomes.map { ($0.bookingNumber, $0) } + changes.map { ($0.booking.bookingNumber, $0) }
        return numbered.sorted { $0.number < $1.number }.map(\.event)
    }

    /// Adds this value to the JSON object of its first event.
    package func appended(to event: [UInt8]) -> [UInt8] {
        Array(event.dropLast()) + Array(#","trip_mail":"#.utf8) + JSON.encode(self) + Array("}".utf8)
    }

    /// Reads the member `trip_mail` of an event; nil if the event has no such member.
    package static func read(from body: [UInt8]) throws(Unreadable) -> TripMail? {
        try JSON.decode(Envelope.self, from: body, limit: maxBodySize).tripMail
    }

    private struct Envelope: Decodable {
        let tripMail: TripMail?

        private enum CodingKeys: String, CodingKey { case tripMail = "trip_mail" }
    }

    private enum CodingKeys: String, CodingKey {
        case outcomes, changes
        case isWholeTrip = "whole_trip"
    }
}

extension BookingChanged {
    /// Whether the passenger gets a mail. No mail announces a new phone number, language or arrival time.
    package var isMailed: Bool { changed.isEmpty || !changed.allSatisfy(["phone", "language", "arrives_at"].contains) }
}
