/// The texts by which the previous release recognises a condition, because its messages have no field for it.
///
/// These constants must not change. No other code may depend on the wording of Caramelo's errors; add a field or a code
/// to the message instead.
package enum ReleasedText {
    /// A part of booking-intake's error when PostgreSQL or its pooler has no free connection.
    package static let connectionLimit = "has reached a connection limit"
    /// The last error of a command that waits for a newer replica.
    package static let unknownCommand = "unknown command, waiting for a newer replica"
}
