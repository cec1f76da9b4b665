/// The texts by which releases up to 1.3 signal a condition, because their messages have no field for it.
///
/// These constants recognise what such a release has sent or stored, and must never change. No other code may depend on
/// the wording of Caramelo's errors; add a field or a code to the message instead.
package enum ReleasedText {
    /// The beginning of the reason why a bulk edit has skipped an invalid body.
    package static let invalidEdit = "still not valid"
    /// A part of booking-intake's error when PostgreSQL or its pooler has no free connection.
    package static let connectionLimit = "has reached a connection limit"
    /// The last error of a command that waits for a newer replica. The text is still written, because replicas of 1.3
    /// compare it.
    package static let unknownCommand = "unknown command, waiting for a newer replica"
    /// The name of the dependency by which a replica of 1.2 reports that it has not started.
    package static let startup = "startup"
}
