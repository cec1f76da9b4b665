/// An event about a booking, whose id can name an epoch.
///
/// A restore or failover of PostgreSQL can lose data, and begins a new epoch. From then on, event ids end with the
/// epoch, so that listeners do not mistake a new event for a duplicate of a lost event about the same request.
package protocol BookingEvent: Event {
    var eventID: String { get set }
}

extension BookingEvent {
    /// The epoch in the event's id; nil for the first epoch, which adds no suffix.
    package var epoch: Int? { EventID.split(eventID).epoch }

    /// Returns the event with the id that it has in `epoch`.
    package func inEpoch(_ epoch: Int?) -> Self {
        guard let epoch else { return self }
        var event = self
        event.eventID = "\(EventID.split(eventID).plain).e\(epoch)"
        return event
    }
}

extension EventID {
    /// Splits an id into its plain form and its epoch suffix, such as `.e2`. A plain id ends with an event kind or a
    /// number, so its end cannot be mistaken for an epoch.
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
