/// The order in which waiting mails get a connection.
package enum MailPriority: Comparable, Sendable {
    /// Gets a connection only if no other mail waits.
    case low
    /// The default.
    case normal
    /// Gets the next free connection.
    case high
}
