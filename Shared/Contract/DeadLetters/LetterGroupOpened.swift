/// The event `dead-letter.group.opened`, which reports a dead letter with a kind of error that no other unresolved dead
/// letter has. Use it to alert operators.
package struct LetterGroupOpened: Event {
    /// The event's name, `dead-letter.group.opened`.
    package private(set) var event = RoutingKey.letterGroupOpened
    /// The id by which listeners deduplicate the event. It is also the AMQP `message_id`.
    package let eventID: String
    /// The time at which the message was dead-lettered.
    package let occurredAt: Timestamp
    /// The id that all dead letters with this kind of error share.
    package let group: String
    /// The id of the dead letter that has opened the group.
    package let letter: String
    /// The queue in which the message failed.
    package let queue: String
    /// The service that dead-lettered the message; nil if no Caramelo service did.
    package let service: String?
    /// The cause of the failure as a code, such as `not_json_object`.
    package let reason: String
    /// The text that the errors of the group have in common.
    package let signature: String

    /// Creates the event for the dead letter that has opened a group with this signature.
    package init(_ letter: LetterLine, signature: String) {
        eventID = "\(letter.group).\(letter.id).\(letter.at.milliseconds)"
        occurredAt = letter.at
        group = letter.group
        self.letter = letter.id
        queue = letter.queue
        service = letter.service
        reason = letter.reason
        self.signature = signature
    }

    /// Always true, because the event has no numbers.
    package var isInRange: Bool { true }

    private enum CodingKeys: String, CodingKey {
        case event
        case eventID = "event_id"
        case occurredAt = "occurred_at"
        case group, letter, queue, service, reason, signature
    }
}
