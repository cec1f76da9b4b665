extension Received {
    /// The sender's name for audit records: the login that the broker has verified, or otherwise the `app_id` marked as
    /// unverified.
    package var author: String { delivery.login ?? AuthorName.unverified(delivery.publisher) }

    /// The author of a message that names a person. Unless that name equals the login, it is marked as unverified, and
    /// the login is added.
    package func author(claiming name: String) -> String {
        name == delivery.login ? name : AuthorName.unverified(name, login: delivery.login)
    }
}

/// Formats the names of authors in audit records.
package enum AuthorName {
    /// A name that the sender has only claimed, such as `maria (unverified)`. The result cannot be confused with a
    /// login, because ``Delivery/login`` contains no spaces.
    /// - Parameter login: the sender's verified login, if there is one.
    package static func unverified(_ name: String, login: String? = nil) -> String {
        login.map { "\(name) (unverified, login \($0))" } ?? "\(name) (unverified)"
    }
}
