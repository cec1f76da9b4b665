/// An event about a booking. After PostgreSQL may have gone back in time, its id ends with the epoch in which it
/// happened. So it differs from the id of a lost event about the same request.
package protocol BookingEvent: Event {
    var eventID: String { get set }
}

extension BookingEvent {
    /// The epoch in its id; nil for the first one, which has no name.
    package var epoch: Int? { EventID.split(eventID).epoch }

    /// The event with the id that it has in that epoch.
    package func inEpoch(_ epoch: Int?) -> Self {
        guard let epoch else { return self }
        var event = self
        event.eventID = "\(EventID.split(eventID).plain).e\(epoch)"
        return event
    }
}

extension EventID {
    /// An id without its epoch, and the epoch. An id without one ends with a kind or a number, so the two can't be
    /// confused.
    package static func split(_ id: String) -> (plain: Substring, epoch: Int?) {
        let bytes = id.utf8
        guard let dot = bytes.lastIndex(of: UInt8(ascii: ".")) else { return (id[...], nil) }
        let last = bytes[dot...].dropFirst()
        guard last.first == UInt8(ascii: "e"), let epoch = Int(String(decoding: last.dropFirst(), as: UTF8.self))
        else { return (id[...], nil) }
        return (id[..<dot], epoch)
    }
}

extension BookingAccepted: BookingEvent {}
extension BookingPriced: BookingEvent {}
extension BookingOutcome: BookingEvent {}
extension CandyAccounted: BookingEvent {}
extension LoyaltyAwarded: BookingEvent {}
extension CustomerRegistered: BookingEvent {}
